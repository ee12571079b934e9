package org.posthouse.jmap.contacts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.posthouse.jmap.Call;
import org.posthouse.jmap.JmapMethod;
import org.posthouse.jmap.protocol.Arguments;
import org.posthouse.jmap.protocol.JmapJson;
import org.posthouse.jmap.protocol.MethodException;
import org.posthouse.jmap.protocol.SetError;
import org.posthouse.jmap.standard.SetAnswer;
import org.posthouse.jmap.standard.StandardSet;

/// `ContactCard/copy` (RFC 9610 section 3.6). The other accounts with cards are read-only.
record ContactCardCopy(JmapContacts contacts) implements JmapMethod {
    @Override
    public ObjectNode call(Call call, Arguments arguments) throws IOException {
        ContactAccount to = contacts.account(
                call,
                arguments.only(
                        "fromAccountId",
                        "ifFromInState",
                        "accountId",
                        "ifInState",
                        "create",
                        "onSuccessDestroyOriginal",
                        "destroyFromIfInState"));
        ContactAccount from = source(call, arguments.required("fromAccountId"));
        if (from.id().equals(to.id())) {
            throw MethodException.invalid("fromAccountId and accountId must differ");
        }
        boolean destroys = arguments.flag("onSuccessDestroyOriginal", false);
        SetAnswer.requireState(arguments.text("ifFromInState"), from.state());
        var set = new StandardSet(
                arguments.text("ifInState"), StandardSet.objects(arguments, "create"), Map.of(), Set.of());
        ObjectNode answer = new BatchedSet(call, to, CardEdits.BATCH_MAX, to::state)
                .answer(set, new Copies(from, new CardEdits(call, to)));
        if (destroys && answer.hasNonNull("created")) {
            call.respondAlso("error", from.readOnly().json());
        }
        return answer.put("fromAccountId", from.id())
                .remove(List.of("updated", "notUpdated", "destroyed", "notDestroyed"));
    }

    private ContactAccount source(Call call, String id) {
        try {
            return contacts.account(call, new Arguments(JmapJson.object().put("accountId", id)));
        } catch (MethodException e) {
            throw new MethodException(
                    call.accounts().exists(id) ? "fromAccountNotSupportedByMethod" : "fromAccountNotFound",
                    e.getMessage());
        }
    }

    private record Copies(ContactAccount from, CardEdits edits) implements BatchedSet.Edits {
        @Override
        public ObjectNode create(String seed, ObjectNode wanted, BatchedSet.Batch batch) {
            ObjectNode card = from.json(from.card(wanted.path("id").asText()).orElseThrow(SetError::notFound));
            card.setAll(wanted);
            return edits.create(seed, card.without("id"), batch);
        }

        @Override
        public ObjectNode update(String id, ObjectNode patch, BatchedSet.Batch batch) {
            return edits.update(id, patch, batch);
        }

        @Override
        public void destroy(String id, BatchedSet.Batch batch) {
            edits.destroy(id, batch);
        }
    }
}
