@param PageFrame frame
@param ActivityPages.Subject subject
@param java.util.List<String> gaps
@param gg.jte.Content body
!{gg.jte.Content all = @`
  @for(String gap : gaps)<p class="note warn">${gap}</p>@endfor
  ${body}
`;}
@if(subject.own())
  @template.layout(frame = frame, title = "Activity", lead = "What your devices have changed lately. You can take back what one of them did.", body = all)
@else
  @template.userLayout(frame = frame, user = subject.user(), body = all)
@endif
