package org.posthouse.operations;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.posthouse.admin.Permission;
import org.posthouse.admin.Restriction;

/// Declares an [OperationRequest] as a command and an API route.
@Retention(RetentionPolicy.RUNTIME)
public @interface Op {
    /// All words of the command: `alias add`.
    String name();

    String[] help();

    /// What a caller of the API or the console needs.
    Permission needs();

    /// Why a restricted operator may not run the operation. Without it, the nodes still judge each call and command.
    Restriction[] restricted() default {};

    Trait[] is() default {};

    String[] aliases() default {};

    String[] footer() default {};

    enum Trait {
        /// May change something. Without it, the API rejects any change of the image.
        CHANGE,
        /// May take long, so the API runs it in the background.
        TASK,
        /// An exit status other than 0 is a finding, not a failure.
        REPORT,
        /// May ask for a password, which the API takes as `password`.
        PROMPT,
        /// Its JSON has `done` and the printed text as `message`, beside the result's fields.
        TEXT,
        /// Needs no cluster, so it has no `--dir`.
        OFFLINE,
        /// Not in the API: a command that shares arguments with operations, but acts on this machine.
        LOCAL_ONLY
    }
}
