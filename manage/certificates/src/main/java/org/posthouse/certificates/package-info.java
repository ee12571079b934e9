/// The certificate that mail clients see: getting it by ACME, bringing it to every port, and looking at what the ports
/// show. The one place that imports acme4j.
///
/// The coordinator's node orders ([Renewer], by [RenewalSchedule]) and notes each step in the image, so another can go
/// on. Front ends get the certificate, its key and the answers to challenges ([Distributor], [CertificateReceiver]),
/// never the account's key: with that one could get certificates after an eviction.
///
/// On disk: `tls/acme.pem` of each front end and node, key and chain in one file.
///
/// Read first: [NodeCertificates].
package org.posthouse.certificates;
