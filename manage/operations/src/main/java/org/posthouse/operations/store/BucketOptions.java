package org.posthouse.operations.store;

import static org.posthouse.operations.Arg.Mark.LOCAL;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.backup.storage.Target;
import org.posthouse.operations.Arg;
import org.posthouse.operations.client.Failures.UsageException;

/// How to reach an S3 bucket.
public record BucketOptions(
        @Arg(value = "--endpoint URL", is = LOCAL, help = "S3: the server, e.g. https://s3.example.net.")
        Optional<String> endpoint,

        @Arg(
                value = "--credentials-file FILE",
                is = LOCAL,
                help = "S3: has aws_access_key_id and aws_secret_access_key.")
        Optional<Path> credentials,

        @Arg(
                value = "--region NAME",
                is = LOCAL,
                help = "S3: the region (default: that in the endpoint, or us-east-1).")
        Optional<String> region,

        @Arg(value = "--ca FILE", is = LOCAL, help = "S3: trust this authority (PEM) instead of the system's.")
        Optional<Path> ca) {

    public boolean given() {
        return Stream.of(endpoint, credentials, region, ca).anyMatch(Optional::isPresent);
    }

    public Target applyTo(Target target) throws IOException {
        if (!given()) {
            return target;
        }
        if (!target.bucket() || endpoint.isEmpty() || credentials.isEmpty()) {
            throw new UsageException("S3 takes s3://BUCKET, --endpoint and --credentials-file together");
        }
        return target.reachedAt(endpoint.get(), region, ca, credentials.get());
    }
}
