package org.posthouse.admin;

import java.util.Optional;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.WebSession;

/// Whose browser sends a request.
///
/// @param caller with the role that counts for this request
/// @param user empty for an operator who came by a link
/// @param lookOnly whether nothing may be changed, for lack of a quorum now or at the sign-in
/// @param remark what they should know, such as why their role does not count; or `""`
public record SignedIn(Caller caller, Optional<User> user, WebSession session, boolean lookOnly, String remark) {}
