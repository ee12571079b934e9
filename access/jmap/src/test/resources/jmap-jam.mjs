// Logs in with jmap-jam, reads the newest message and answers it. Prints what it has read as JSON.
// Arguments: jmap-jam's module file, the session's URL, the token.
import process from 'node:process';
import { pathToFileURL } from 'node:url';

const [library, sessionUrl, bearerToken] = process.argv.slice(2);
const { JamClient } = await import(pathToFileURL(library).href);
const jam = new JamClient({ sessionUrl, bearerToken });
const accountId = await jam.getPrimaryAccount();

const [{ list: mailboxes }] = await jam.api.Mailbox.get({ accountId });
const inbox = mailboxes.find((mailbox) => mailbox.role === 'inbox').id;
const [{ emails, identities }] = await jam.requestMany((calls) => {
  const ids = calls.Email.query({ accountId, filter: { inMailbox: inbox, text: 'invoice*' }, limit: 1 });
  return {
    ids,
    emails: calls.Email.get({ accountId, ids: ids.$ref('/ids'), fetchTextBodyValues: true }),
    identities: calls.Identity.get({ accountId }),
  };
});
const [email] = emails.list;
const [identity] = identities.list;
const source = await jam.downloadBlob({ accountId, blobId: email.blobId, mimeType: 'message/rfc822', fileName: 'a.eml' });

const { blobId } = await jam.uploadBlob(accountId, 'the receipt');
const [{ draft }] = await jam.requestMany((calls) => ({
  folder: calls.Mailbox.set({ accountId, create: { outbox: { name: 'Outbox' } } }),
  draft: calls.Email.set({
    accountId,
    create: {
      reply: {
        mailboxIds: { '#outbox': true },
        from: [{ email: identity.email }],
        to: email.from,
        subject: `Re: ${email.subject}`,
        inReplyTo: email.messageId,
        textBody: [{ partId: '1', type: 'text/plain' }],
        bodyValues: { 1: { value: 'Paid.' } },
        attachments: [{ blobId, type: 'text/plain', name: 'receipt.txt' }],
      },
    },
  }),
}));
const [sent] = await jam.api.EmailSubmission.set({
  accountId,
  create: { sending: { identityId: identity.id, emailId: draft.created.reply.id } },
});

process.stdout.write(JSON.stringify({
  user: (await jam.session).username,
  text: email.bodyValues[email.textBody[0].partId].value,
  source: await source.text(),
  refused: sent.notCreated,
}));
