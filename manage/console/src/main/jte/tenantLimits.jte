@import org.posthouse.cluster.directory.Tenant
@import org.posthouse.cluster.ByteSize
@param Tenant.Limits limits
<div class="columns">
  @template.part.field(label = "Users", name = "users", type = "number", value = "" + limits.users(), hint = "With team mailboxes and rooms. 0 for any number.")
  @template.part.field(label = "Domains", name = "domains", type = "number", value = "" + limits.domains(), hint = "0 for any number.")
</div>
<div class="columns">
  @template.part.field(label = "Sum of quotas", name = "quota", value = new ByteSize(limits.quotaBytes()).toString(), hint = "For all users together, such as 100GB, or none.")
  @template.part.field(label = "Quota of a new user", name = "user-quota", value = new ByteSize(limits.userQuotaBytes()).toString(), hint = "For each user who is given none.")
</div>
@template.part.field(label = "Outside recipients an hour", name = "hourly", type = "number", value = "" + limits.hourly(), hint = "For each user. 0 for the cluster’s limit.")
