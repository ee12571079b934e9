package org.posthouse.migration;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.migration.ImportAccount.Stage;
import org.posthouse.migration.ImportAccount.Task;

/// What operators ask, as writes to the registry; the user's owner then does it ([ImportJobs]). Each method throws an
/// [IOException] that says why not.
///
/// @param byTenant whether a tenant's administrator asks
public record ImportRequests(ClusterImage image, Instant now, boolean byTenant) {
    /// Names a user's account at an old server. With [Task#CHECK] the user works there from now on.
    ///
    /// @param server as [#toStore] returns it
    /// @param login empty for the one known, or the address
    /// @param password sealed; empty for the one known
    public List<Write> attach(
            User user, RemoteServer server, Optional<String> login, Optional<String> password, Task task)
            throws IOException {
        Optional<ImportAccount> before = ImportAccount.of(image, user);
        Stage stage = before.map(ImportAccount::stage).orElse(Stage.HERE);
        Optional<ImportAccount> same = before.filter(known -> known.is(server.key(), login));
        requireSettled(user, stage);
        if (task == Task.CHECK && stage == Stage.MOVED_IN) {
            throw new IOException(user.address() + " has moved in; undo that with 'posthouse user move-back'");
        }
        if (task != Task.CHECK && stage != Stage.HERE && same.isEmpty()) {
            throw new IOException(user.address() + " is moving from "
                    + before.orElseThrow().url() + "; import other accounts afterwards");
        }
        var account = new ImportAccount(
                server.key(),
                checkedLogin(user, server, login, same),
                task == Task.CHECK ? Stage.OLD_SERVER : stage,
                same.map(ImportAccount::movedAt).orElse(0L),
                image.version() + 1,
                task,
                false,
                chosenByTenant(login, same));
        // A password is never shown to another server than the one it was given for.
        return password.isEmpty() && same.isPresent()
                ? account.writes(image, user)
                : account.writes(image, user, password.orElse(""));
    }

    /// @param same the known account, if it has that server and login
    private String checkedLogin(User user, RemoteServer server, Optional<String> given, Optional<ImportAccount> same)
            throws IOException {
        String login = given.or(() -> same.map(ImportAccount::login)).orElse(user.address());
        LentCredentials.checkLogin(image, server, user, login, chosenByTenant(given, same));
        return login;
    }

    /// The host answers for a tenant's login only by naming it, not by repeating an import.
    private boolean chosenByTenant(Optional<String> given, Optional<ImportAccount> same) {
        return same.filter(_ -> byTenant || given.isEmpty())
                .map(ImportAccount::byTenant)
                .orElse(byTenant);
    }

    /// Returns a server's settings with whose its secret will be.
    public RemoteServer toStore(RemoteServer wanted, Optional<String> masterPassword) throws IOException {
        RemoteServer known = ImportAccount.server(image, wanted.key());
        RemoteServer server = wanted.withOwnSecret(masterPassword.isPresent() ? byTenant : known.ownSecret());
        if (byTenant) {
            LentCredentials.checkChange(known, server);
        }
        return server;
    }

    /// Stores how a server is used.
    ///
    /// @param masterPassword or the OAuth credentials, sealed; empty for the one known
    public Write server(RemoteServer server, Optional<String> masterPassword) throws IOException {
        return ImportAccount.servers(server.key())
                .put(server.key(), toStore(server, masterPassword))
                .withSecret(secret(server, masterPassword));
    }

    private String secret(RemoteServer server, Optional<String> given) {
        return server.opensAll()
                ? given.orElse(ImportAccount.servers(server.key()).secret(image, server.key()))
                : "";
    }

    /// Asks what an import from the known server would bring.
    public ImportPreview.Asked preview(User user) throws IOException {
        ImportAccount known = known(user);
        return preview(
                user,
                ImportAccount.server(image, known.server()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// The same with the arguments of [#server] and [#attach].
    public ImportPreview.Asked preview(
            User user,
            RemoteServer server,
            Optional<String> masterPassword,
            Optional<String> login,
            Optional<String> password)
            throws IOException {
        Optional<ImportAccount> same = ImportAccount.of(image, user).filter(known -> known.is(server.key(), login));
        return new ImportPreview.Asked(
                user.address(),
                server,
                checkedLogin(user, toStore(server, masterPassword), login, same),
                secret(server, masterPassword),
                password.or(() -> same.map(_ -> ImportAccount.TABLE.secret(image, user.storedAs())))
                        .orElse(""));
    }

    /// Asks for a task with the account that is known.
    public List<Write> ask(User user, Task task, boolean force) throws IOException {
        ImportAccount known = known(user);
        boolean moves = task == Task.MOVE_IN || task == Task.MOVE_BACK;
        if (known.stage() != known.stage().settled() && task == known.task()) {
            return List.of();
        }
        if (task != Task.STOP) {
            requireSettled(user, known.stage());
        }
        if (moves && known.stage() == Stage.HERE) {
            throw new IOException(user.address() + " works here; 'posthouse import imap' copies the last changes");
        }
        if (task == Task.MOVE_BACK
                && known.stage() == Stage.MOVED_IN
                && now.toEpochMilli() - known.movedAt() > ImportAccount.WAY_BACK.toMillis()) {
            throw new IOException(user.address() + " moved in more than a week ago");
        }
        return new ImportAccount(
                        known.server(),
                        known.login(),
                        known.stage().settled(),
                        known.movedAt(),
                        image.version() + 1,
                        task,
                        force,
                        known.byTenant())
                .writes(image, user);
    }

    /// Drops the account and its password. What was imported stays remembered.
    public List<Write> forget(User user, boolean force) throws IOException {
        if (!known(user).stage().servedHere() && !force) {
            throw new IOException(user.address()
                    + " is still at the old server: run 'posthouse user move-in' first,"
                    + " or use --force to keep only the mail that is here");
        }
        return ImportAccount.removal(image, user.storedAs());
    }

    private ImportAccount known(User user) throws IOException {
        return ImportAccount.of(image, user)
                .orElseThrow(() -> new IOException(
                        "no old server is known for " + user.address() + "; it is forgotten a week after moving in"));
    }

    private static void requireSettled(User user, Stage stage) throws IOException {
        if (stage != stage.settled()) {
            throw new IOException(user.address() + " is being moved; wait, or run 'posthouse import stop'");
        }
    }
}
