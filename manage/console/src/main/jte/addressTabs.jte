@import java.util.List
@param PageFrame frame
@template.part.tabs(frame.path(), List.of("/addresses", "Aliases", "/addresses/forwards", "Forwards", "/addresses/redirects", "Redirects",
    "/addresses/lists", "Lists", "/addresses/domains", "Domains"))
