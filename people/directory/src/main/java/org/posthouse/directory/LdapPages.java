package org.posthouse.directory;

import com.unboundid.asn1.ASN1OctetString;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResult;
import com.unboundid.ldap.sdk.controls.SimplePagedResultsControl;
import java.time.Duration;
import java.util.function.Consumer;

/// Searches an LDAP server page by page (RFC 2696). All searches together may take five minutes.
final class LdapPages {
    private static final int PAGE_ENTRIES = 500;
    private static final int ENTRIES_MAX = 200_000;
    private static final Duration PAGE_WITHIN = Duration.ofSeconds(30);
    private static final Duration WITHIN = Duration.ofMinutes(5);

    private final LDAPConnection connection;
    private final long deadline = System.nanoTime() + WITHIN.toNanos();

    LdapPages(LDAPConnection connection) {
        this.connection = connection;
    }

    /// As [System#nanoTime] counts.
    long deadline() {
        return deadline;
    }

    void search(SearchRequest request, Consumer<Entry> each) throws LDAPException {
        request.setResponseTimeoutMillis(PAGE_WITHIN.toMillis());
        request.setSizeLimit(ENTRIES_MAX); // for a server that knows no pages
        ASN1OctetString cookie = null;
        int count = 0;
        do {
            request.setControls(new SimplePagedResultsControl(PAGE_ENTRIES, cookie));
            SearchResult page = connection.search(request);
            page.getSearchEntries().forEach(each);
            count += page.getEntryCount();
            if (count > ENTRIES_MAX || System.nanoTime() - deadline > 0) {
                throw new LDAPException(
                        ResultCode.LOCAL_ERROR,
                        "the search finds over " + ENTRIES_MAX + " entries or takes over " + WITHIN.toMinutes()
                                + " minutes");
            }
            SimplePagedResultsControl paging = SimplePagedResultsControl.get(page);
            cookie = paging != null && paging.moreResultsToReturn() ? paging.getCookie() : null;
        } while (cookie != null);
    }
}
