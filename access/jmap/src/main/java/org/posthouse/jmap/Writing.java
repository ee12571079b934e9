package org.posthouse.jmap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.delivery.Vacation;
import org.posthouse.jmap.methods.BlobCopy;
import org.posthouse.jmap.methods.BlobGet;
import org.posthouse.jmap.methods.BlobLookup;
import org.posthouse.jmap.methods.BlobUpload;
import org.posthouse.jmap.methods.EmailCopy;
import org.posthouse.jmap.methods.EmailImport;
import org.posthouse.jmap.methods.EmailParse;
import org.posthouse.jmap.methods.EmailSet;
import org.posthouse.jmap.methods.EmailSubmissionChanges;
import org.posthouse.jmap.methods.EmailSubmissionGet;
import org.posthouse.jmap.methods.EmailSubmissionQuery;
import org.posthouse.jmap.methods.EmailSubmissionQueryChanges;
import org.posthouse.jmap.methods.EmailSubmissionSet;
import org.posthouse.jmap.methods.IdentityChanges;
import org.posthouse.jmap.methods.IdentityGet;
import org.posthouse.jmap.methods.IdentitySet;
import org.posthouse.jmap.methods.VacationResponseGet;
import org.posthouse.jmap.methods.VacationResponseSet;
import org.posthouse.jmap.sending.ScheduledMail;
import org.posthouse.jmap.sieve.JmapSieve;
import org.posthouse.wire.TrustedClock;

/// The part of JMAP that writes and sends mail, for one virtual server.
public final class Writing implements Jmap.Extension {
    /// RFC 8621 sections 6 and 7.
    public static final String SUBMISSION = "urn:ietf:params:jmap:submission";

    /// RFC 8621 section 8.
    public static final String VACATION = "urn:ietf:params:jmap:vacationresponse";

    /// RFC 9404.
    public static final String BLOB = "urn:ietf:params:jmap:blob";

    private final Sending sending;
    private final InstantSource clock;
    private final Blobs blobs;
    private final ScheduledMail scheduled;
    private final IntSupplier featureLevel;

    /// For a cluster whose nodes all have this release.
    public Writing(Sending sending, InstantSource clock) {
        this(sending, clock, () -> ClusterImage.FEATURE_LEVEL);
    }

    public Writing(Sending sending, InstantSource clock, IntSupplier featureLevel) {
        this.featureLevel = featureLevel;
        this.sending = sending;
        this.clock = clock;
        Uploads uploads = new Uploads(clock);
        this.blobs = new Blobs(uploads);
        this.scheduled = new ScheduledMail(sending, uploads, TrustedClock.steady(clock), featureLevel);
    }

    public ScheduledMail scheduled() {
        return scheduled;
    }

    /// Uploads and downloads.
    public Blobs blobs() {
        return blobs;
    }

    @Override
    public Optional<Blobs> offeredBlobs() {
        return Optional.of(blobs);
    }

    @Override
    public SizeLimits sizes() {
        return blobs.sizes();
    }

    @Override
    public Map<String, JmapMethod> methods() {
        EmailSet emails = new EmailSet(blobs, clock);
        Map<String, JmapMethod> methods = new HashMap<>(JmapSieve.methods(blobs, clock, featureLevel));
        methods.putAll(Map.ofEntries(
                Map.entry("Blob/upload", new BlobUpload(blobs)),
                Map.entry("Blob/get", new BlobGet(blobs)),
                Map.entry("Blob/lookup", new BlobLookup(blobs)),
                Map.entry("Blob/copy", new BlobCopy(blobs)),
                Map.entry("Email/set", emails),
                Map.entry("Email/import", new EmailImport(blobs, clock)),
                Map.entry("Email/copy", new EmailCopy(blobs, clock)),
                Map.entry("Email/parse", new EmailParse(blobs)),
                Map.entry("Identity/get", new IdentityGet(sending)),
                Map.entry("Identity/changes", new IdentityChanges(sending)),
                Map.entry("Identity/set", new IdentitySet(sending, clock)),
                Map.entry("EmailSubmission/get", new EmailSubmissionGet()),
                Map.entry("EmailSubmission/changes", new EmailSubmissionChanges()),
                Map.entry("EmailSubmission/query", new EmailSubmissionQuery()),
                Map.entry("EmailSubmission/queryChanges", new EmailSubmissionQueryChanges()),
                Map.entry("EmailSubmission/set", new EmailSubmissionSet(sending, scheduled, emails, clock)),
                Map.entry("VacationResponse/get", new VacationResponseGet()),
                Map.entry("VacationResponse/set", new VacationResponseSet(clock))));
        return methods;
    }

    @Override
    public Map<String, ObjectNode> capabilities() {
        return Map.of(
                SUBMISSION,
                Jmap.object(),
                VACATION,
                Jmap.object(),
                BLOB,
                Jmap.object(),
                JmapSieve.CAPABILITY,
                Jmap.object().put("implementation", "Posthouse"));
    }

    @Override
    public Map<String, ObjectNode> accountCapabilities(MailAccount account) {
        ObjectNode blob = Jmap.object()
                .put("maxSizeBlobSet", sizes().uploadBytesMax())
                .put("maxDataSources", BlobUpload.SOURCES_MAX);
        BlobLookup.TYPES.forEach(blob.putArray("supportedTypeNames")::add);
        BlobGet.DIGESTS.forEach(blob.putArray("supportedDigestAlgorithms")::add);
        long delayMax = scheduled.delayMax().toSeconds();
        ObjectNode submission = Jmap.object().put("maxDelayedSend", delayMax);
        ObjectNode extensions = submission.putObject("submissionExtensions");
        List.of("DSN", "REQUIRETLS").forEach(extensions::putArray);
        if (delayMax > 0) {
            // Without the latest date of RFC 4865, which would change the session all the time.
            extensions.putArray("FUTURERELEASE").add(Long.toString(delayMax));
        }
        Map<String, ObjectNode> offered = new HashMap<>(Map.of(BLOB, blob));
        if (account.personal()) {
            offered.put(SUBMISSION, submission);
            offered.put(VACATION, Jmap.object());
            if (featureLevel.getAsInt() >= ClusterImage.RULES_LEVEL) {
                offered.put(JmapSieve.CAPABILITY, JmapSieve.accountCapability());
            }
        }
        return offered;
    }

    @Override
    public Map<String, String> states(MailAccount account) {
        return account.personal()
                ? Map.of(
                        "Identity",
                        Identities.state(account, sending),
                        "EmailSubmission",
                        Submissions.state(account),
                        "SieveScript",
                        Long.toString(JmapSieve.scripts(account).state()),
                        "VacationResponse",
                        Long.toString(
                                Vacation.of(account.store(), account.user()).version()))
                : Map.of();
    }

    /// The account that `accountId` names, which has to be the user's own.
    public static MailAccount personal(Call call, Arguments arguments) {
        MailAccount account = call.account(arguments);
        if (!account.personal()) {
            throw new MethodException("accountNotSupportedByMethod", "this method needs the user's own account");
        }
        return account;
    }
}
