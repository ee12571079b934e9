package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.posthouse.backup.Target;
import picocli.CommandLine.Option;

/// How to reach an S3 bucket.
final class BucketOptions {
    @Option(names = "--endpoint", paramLabel = "URL", description = "S3: the server, e.g. https://s3.example.net.")
    private Optional<String> endpoint = Optional.empty();

    @Option(
            names = "--credentials-file",
            paramLabel = "FILE",
            description = "S3: has aws_access_key_id and aws_secret_access_key.")
    private Optional<Path> credentials = Optional.empty();

    @Option(
            names = "--region",
            paramLabel = "NAME",
            description = "S3: the region (default: that in the endpoint, or us-east-1).")
    private Optional<String> region = Optional.empty();

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "S3: trust this authority (PEM) instead of the system's.")
    private Optional<Path> ca = Optional.empty();

    boolean given() {
        return Stream.of(endpoint, credentials, region, ca).anyMatch(Optional::isPresent);
    }

    /// @param usageError makes the exception for options that do not go together
    Target applyTo(Target target, Function<String, RuntimeException> usageError) throws IOException {
        if (!given()) {
            return target;
        }
        if (!target.bucket() || endpoint.isEmpty() || credentials.isEmpty()) {
            throw usageError.apply("S3 takes s3://BUCKET, --endpoint and --credentials-file together");
        }
        return target.reachedAt(endpoint.get(), region, ca, credentials.get());
    }
}
