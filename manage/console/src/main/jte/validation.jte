@import java.util.List
@import java.util.Optional
@import org.posthouse.admin.Task
@import org.posthouse.operations.support.ValidateOperations
@import org.posthouse.support.Rule
@param PageFrame frame
@param Optional<ValidationPage.Report> newest
@param Optional<Task> unfinished
!{boolean running = unfinished.filter(task -> task.state() == Task.State.RUNNING).isPresent();}
@template.layout(frame = frame, title = "Validation", lead = "Is the cluster built soundly?", live = true, actions = @`
  @if(!running && frame.offers(ValidateOperations.Validate.class))@template.part.form(action = "/validation", submit = "Validate now")@endif
`, body = @`
  <div role="status">
    @if(running)
      <p class="note plain">Validating since ${frame.time(unfinished.get().started())} … ${unfinished.get().progress().isEmpty() ? "" : unfinished.get().progress().getLast()}</p>
    @elseif(unfinished.isPresent())
      <p class="note bad">The validation of ${frame.time(unfinished.get().started())} did not finish: ${unfinished.get().result().path("detail").asText()}</p>
    @elseif(newest.isEmpty())
      <p class="card muted">The cluster has not been validated yet. Validation tests disks, network, clocks and placement while mail flows.</p>
    @endif
  </div>
  @if(newest.isPresent())
    !{var report = newest.get();}
    !{var broken = report.with(Rule.Outcome.BROKEN);}
    <div class="card headline ${report.tone().css()}">
      <div>
        <h2>${report.level().equals("limited") ? "Support for this cluster is limited" : "This cluster is " + report.level()}</h2>
        <p>${Text.count(broken.size(), "rule")} broken, as of ${frame.time(report.at())}.</p>
      </div>
    </div>
    @if(!broken.isEmpty())
      @template.part.card(title = "Rules that are broken", body = @`
        @for(var verdict : broken)
          <div class="finding">
            <h3>@template.state(verdict.severity().text()) ${verdict.title()}</h3>
            @for(var finding : verdict.findings())
              <p><strong>${finding.subject()}</strong>${finding.text().isEmpty() ? "" : ": " + finding.text()}</p>
            @endfor
            <p class="muted">${verdict.reason()}</p>
            <p>@template.part.prose(verdict.remedy())</p>
          </div>
        @endfor
      `)
    @endif
    @if(!report.survives().isEmpty())
      @template.part.card(title = "What it survives", body = @`
        <ul class="lines">@for(String line : report.survives())<li>${line}</li>@endfor</ul>
      `)
    @endif
    @for(var outcome : List.of(Rule.Outcome.UNKNOWN, Rule.Outcome.KEPT))
      @if(!report.with(outcome).isEmpty())
        <details class="card">
          <summary>${Text.count(report.with(outcome).size(), "rule")} ${outcome == Rule.Outcome.KEPT ? "kept" : "could not be checked"}</summary>
          <ul class="lines">
            @for(var verdict : report.with(outcome))
              <li><div>${verdict.title()} <small>${String.join("; ", verdict.unknown())}</small></div></li>
            @endfor
          </ul>
        </details>
      @endif
    @endfor
  @endif
`)
