package io.metastore.cli.etcdctl.browse;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.SearchRequest;
import io.metastore.api.admin.SearchResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.etcdctl.command.Command;
import io.metastore.cli.etcdctl.command.Invocation;
import io.metastore.cli.etcdctl.flags.Arguments;
import io.metastore.cli.etcdctl.flags.CommandFailure;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.etcdctl.flags.Flag;
import io.metastore.cli.etcdctl.flags.Numbers;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.query.ByteSearch;
import io.metastore.query.Query;
import io.metastore.query.QueryException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds keys by a text and by the fields of their values. A member of MetaStore checks the fields
 * itself. From other servers, and for a text alone, the command reads all keys. Used once.
 */
public final class FindCommand {
    private static final long RETRY_NANOS = 20_000_000;

    private static final String DETAILS =
            """
            Conditions work on values in JSON and on the objects of Kubernetes. They are
            FIELD=VALUE, FIELD!=VALUE, FIELD (it exists) and !FIELD (it does not). All must hold.
            A field is a path such as spec.containers[0].image. Without an index, any element of
            a list counts. Put a backslash before a dot in a name, or before a comma.\
            """;

    private final Invocation call;
    private final SearchRequest request;
    private final Query query;
    private final Hits hits;
    private boolean hasRead;
    private long encrypted;
    private long unreadable;

    private FindCommand(Invocation call) {
        Arguments arguments = call.arguments();
        SearchRequest.Builder search =
                SearchRequest.newBuilder()
                        .setPrefix(Numbers.bytes(arguments.text("prefix")))
                        .setInValues(arguments.isOn("values"))
                        .setSelector(String.join(",", arguments.texts("selector")))
                        .setWhere(String.join(",", arguments.texts("where")))
                        .setSelect(String.join(",", arguments.texts("select")));
        try {
            query = Query.parse(search.getSelector(), search.getWhere(), search.getSelect());
        } catch (QueryException wrong) {
            throw new CommandFailure(ExitCodes.ERROR, "--" + wrong.part() + " " + wrong.reason());
        }
        List<String> words =
                arguments.words(
                        count -> count == 1 || (count == 0 && !query.isEmpty()),
                        "find needs the text to search for, or conditions with -l or --where");
        words.forEach(word -> search.setText(Numbers.bytes(word)));
        this.call = call;
        this.request = search.setRevision(TimeFlags.revision(call, false)).build();
        this.hits = new Hits(call, query.selected());
    }

    public static Command command() {
        return Command.of(
                        "find",
                        "[text]",
                        "Lists the keys that contain a text, or whose values meet conditions.",
                        call -> new FindCommand(call).run())
                .with(
                        Flag.text("prefix", "", "Only search keys with this prefix."),
                        Flag.bool("values", "Search the values for the text too."),
                        Flag.text("selector", "", "Conditions on labels, with commas.").or('l'),
                        Flag.text("where", "", "Conditions on fields, with commas."),
                        Flag.text("select", "", "Fields to show beside each key, with commas."),
                        Flag.integer("rev", 0, "Search at this revision."),
                        TimeFlags.flag(TimeFlags.AT, "Search at this time"))
                .explained(DETAILS)
                .examples(
                        "find nginx --prefix /registry/",
                        "find 10.0.0.7 --values",
                        "find --prefix /registry/pods/ -l app=web --where spec.nodeName=n7"
                                + " --select status.phase");
    }

    private int run() {
        if (query.isEmpty()) {
            searchText();
        } else if (!searchOnMember()) {
            searchHere();
        }
        hits.end();
        skipped(encrypted, "that Kubernetes has encrypted");
        skipped(unreadable, "in neither JSON nor a known format of Kubernetes");
        return ExitCodes.OK;
    }

    /** Only a member can leave out the keys that a user may not read. */
    private void searchText() {
        try {
            searchHere();
        } catch (StatusRuntimeException failure) {
            String message = failure.getStatus().getDescription();
            if (hasRead
                    || request.getText().isEmpty()
                    || !EtcdError.PERMISSION_DENIED.message().equals(message)
                    || !searchOnMember()) {
                throw failure;
            }
        }
    }

    private void skipped(long values, String reason) {
        if (values > 0) {
            call.terminal()
                    .note(
                            "skipped %d value%s %s"
                                    .formatted(values, values == 1 ? "" : "s", reason));
        }
    }

    /** False if the server cannot search. */
    private boolean searchOnMember() {
        SearchResponse page;
        try {
            page = page(request);
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return false;
            }
            throw failure;
        }
        if (page.getRestricted()) {
            call.terminal().note("searching only the keys that this user may read");
        }
        while (true) {
            page.getHitsList().forEach(hit -> hits.add(hit.getKv(), hit.getFields()));
            encrypted += page.getEncrypted();
            unreadable += page.getUnreadable();
            if (page.getNext().isEmpty()) {
                return true;
            }
            var rest = request.toBuilder().setRevision(page.getRevision()).setFrom(page.getNext());
            page = page(rest.build());
        }
    }

    /** A member runs one search at a time for each user, so this one may have to wait. */
    private SearchResponse page(SearchRequest search) {
        long deadline = System.nanoTime() + call.arguments().duration("command-timeout").toNanos();
        while (true) {
            try {
                return call.client().stub(AdminGrpc::newBlockingStub).search(search);
            } catch (StatusRuntimeException failure) {
                String message = failure.getStatus().getDescription();
                if (!EtcdError.TOO_MANY_REQUESTS.message().equals(message)
                        || System.nanoTime() - deadline > 0) {
                    throw failure;
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private void searchHere() {
        boolean keysOnly = query.isEmpty() && !request.getInValues();
        KeyRange range = KeyRange.prefix(request.getPrefix());
        KeyPages keys = new KeyPages(call.client(), range, request.getRevision(), keysOnly);
        hasRead = true;
        var text = request.getText().isEmpty() ? null : new ByteSearch(request.getText());
        while (keys.hasNext()) {
            KeyValue key = keys.next();
            if (text == null
                    || text.indexOf(key.getKey(), 0) >= 0
                    || (request.getInValues() && text.indexOf(key.getValue(), 0) >= 0)) {
                check(key);
            }
        }
    }

    private void check(KeyValue key) {
        if (query.isEmpty()) {
            hits.add(key, "");
            return;
        }
        Query.Result result = query.apply(key.getValue());
        switch (result.verdict()) {
            case MATCHES -> hits.add(key, result.fields() == null ? "" : result.fields());
            case ENCRYPTED -> encrypted++;
            case UNREADABLE -> unreadable++;
            case DIFFERS -> {}
        }
    }
}
