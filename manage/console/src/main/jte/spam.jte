@import java.util.List
@import org.posthouse.agent.StatusReport
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.MailSettings
@import org.posthouse.operations.flow.EngineSetup
@import org.posthouse.operations.flow.SpamOperations
@param PageFrame frame
@param ClusterImage image
@param List<StatusReport.EngineStatus> engines
@param FormTask task
@template.spamLayout(frame = frame, body = @`
  @template.part.card(title = "Engines", body = @`
    @template.part.table(columns = "Resource|Engine|Health", empty = engines.isEmpty(), otherwise = "No engine scans mail, so spam reaches the inbox.", rows = @`
      @for(var engine : engines)
        <tr>
          <td class="whole"><a href="/servers/${engine.virtualServer()}">${engine.virtualServer()}/${engine.name()}</a></td>
          <td class="whole">${engine.engine()}</td>
          <td>${engine.health().summary()}</td>
        </tr>
      @endfor
    `)
    @if(frame.offers(SpamOperations.Setup.class))@template.part.form(action = "/spam", submit = "Look for Rspamd and ClamAV", look = "quiet")@endif
  `)
  @template.formTask(frame = frame, task = task, doing = "Looking on each node", body = @`
    !{var probes = task.as(EngineSetup.Report.class);}
    @template.part.card(title = "What the nodes have", body = @`
      @template.part.table(columns = "Node|Engine|Result", rows = @`
        @for(var probe : probes.engines())
          <tr>
            <td class="whole">${probe.node()}</td>
            <td class="whole">${probe.engine()}</td>
            <td>
              @template.part.badge(probe.found() ? "found" : "not found", probe.problems().isEmpty() ? "good" : "warn")
              @for(String problem : probe.problems())<small>${problem}</small>@endfor
            </td>
          </tr>
        @endfor
      `)
      @if(!probes.installCommand().isEmpty())
        <p>Run this on each node that has a problem (Debian, Ubuntu):</p>
        <pre>${probes.installCommand()}</pre>
      @endif
      <p>To add the engines to every virtual server, run <code>posthouse scan setup</code>.</p>
    `)
  `)
  @template.setting(frame, image, MailSettings.SPOOF_PROTECTION, "Spoof protection")
`)
