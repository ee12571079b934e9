@import java.util.Locale
@import java.util.Map
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.Setting
@import org.posthouse.operations.settings.SettingsOperations
@param PageFrame frame
@param ClusterImage image
@param Setting<?> setting
@param String title
!{String value = FlowPages.value(image, setting);}
@template.part.card(title = title, lead = setting.meaning(), body = @`
  @if(frame.offers(SettingsOperations.Put.class))
    @template.action(frame = frame, operation = SettingsOperations.Put.class, path = "/settings", with = Map.of("setting", setting.name()),
        submit = "Set " + title.toLowerCase(Locale.ROOT), body = @`
      @template.part.field(label = setting.name(), name = "value", value = value, required = false, hint = "Enter " + setting.type().form() + ".")
    `)
  @else
    <dl><dt>${setting.name()}</dt><dd>${value.isEmpty() ? "none" : value}</dd></dl>
  @endif
`)
