package org.posthouse.console;

import java.util.Optional;
import java.util.function.Function;
import org.posthouse.admin.Caller;
import org.posthouse.admin.ClusterView;
import org.posthouse.admin.Operations;
import org.posthouse.directory.Delegates;
import org.posthouse.http.HttpRouter;
import org.posthouse.http.HttpService;
import org.posthouse.http.ServerRequest;
import org.posthouse.monitoring.Monitoring;

/// The administrators' pages.
///
/// @param callers says who is signed in
public record Console(
        ClusterView cluster,
        Operations operations,
        Monitoring monitoring,
        Function<ServerRequest, Optional<Caller>> callers)
        implements HttpService {

    @Override
    public void routing(HttpRouter router) {
        PageRoutes routes = new PageRoutes(router, cluster, operations, callers);
        Assets.register(router);
        LiveUpdates.register(routes);
        Actions.register(routes);
        OperationPages.register(routes);
        new OverviewPages(cluster, monitoring).register(routes);
        AlertPages.register(routes);
        JobProgress.register(routes);
        new BackupPages(cluster).register(routes);
        new RestorePages(cluster).register(routes);
        new CertificatePages(cluster).register(routes);
        new ProviderPages(cluster).register(routes);
        new MovingInPages(cluster).register(routes);
        new ClusterPages(cluster).register(routes);
        new ValidationPage(cluster, operations).register(routes);
        new PeoplePages(cluster, new UsageLookup(), new Delegates()).register(routes);
        new Suggestions(cluster).register(routes);
        new TeamPages(cluster).register(routes);
        new OutOfOfficePage(cluster).register(routes);
        new DevicePages(cluster).register(routes);
        RoomPages.register(routes);
        new SendingLimitPage(cluster).register(routes);
        new PublicFolderPages(cluster).register(routes);
        new WayPages(cluster).register(routes);
        new TenantPages(cluster).register(routes);
        ScimPage.register(routes);
        new ImportPages(operations).register(routes);
        new AddressPages(cluster).register(routes);
        new DnsPages(cluster).register(routes);
        new CredentialPages(cluster).register(routes);
        MailPages.register(routes);
        TracePage.register(routes);
        new RulePages(cluster).register(routes);
        new ActivityPages(cluster).register(routes);
        new SpamPages(cluster).register(routes);
        new BlockingPages(cluster).register(routes);
        new DkimPages(cluster).register(routes);
        new MtaStsPage(cluster).register(routes);
        new ReportPages(cluster).register(routes);
        new FlowPages(cluster).register(routes);
        new MailSearchPages(cluster).register(routes);
        SettingsPage.register(routes);
        RetentionPages.register(routes);
        HoldPages.register(routes);
        DataRequestPages.register(routes);
    }
}
