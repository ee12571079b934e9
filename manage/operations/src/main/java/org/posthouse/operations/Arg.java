package org.posthouse.operations;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.posthouse.admin.Operation;
import org.posthouse.admin.Permission;
import org.posthouse.admin.Restriction;

/// Declares a component of a request. It is required unless it is a boolean, an `Optional`, a repeated option, or has
/// a default. A component without this annotation is a record of more arguments.
@Retention(RetentionPolicy.RUNTIME)
public @interface Arg {
    String NONE = "\0";

    /// As in a synopsis: `NAME`, `--force`, `--days N`, `--from --sender ADDRESS`.
    String value();

    String[] help() default {};

    /// Must be given if the name suggests a file, a program or a secret.
    Operation.Kind[] kind() default {};

    /// Replaces the operation's permission when this argument is given.
    Permission[] needs() default {};

    /// Why a restricted operator may not give this argument.
    Restriction[] restricted() default {};

    String byDefault() default NONE;

    /// The value of an option that is given without one.
    String bare() default NONE;

    /// How many values a list takes: `0..2`. By default `1..*` if positional, else `0..*`.
    String count() default "";

    /// A regular expression that splits each value of a list.
    String split() default "";

    /// A regular expression for values of an upload that are no files.
    String literal() default NONE;

    /// Has a static `parse(String)` that throws [IllegalArgumentException]. By default the value's own type.
    Class<?> parser() default void.class;

    Mark[] is() default {};

    enum Mark {
        /// Not in the API.
        LOCAL,
        /// Neither in the API nor in the help.
        HIDDEN,
        /// Has a `--no-` form.
        NEGATABLE,
        /// A file to write. The API takes a boolean, and returns the content.
        DOWNLOAD,
        /// Selects a text format, even with `--json`. The API returns the text as `message`.
        FORMAT
    }
}
