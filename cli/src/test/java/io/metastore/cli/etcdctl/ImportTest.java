package io.metastore.cli.etcdctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.metastore.SavedAs;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class ImportTest {
    private static final List<String> IMPORT = List.of("import");

    private final Map<String, String> stored = new ConcurrentSkipListMap<>();
    private final CannedServer server = new CannedServer(new Store());
    private final EtcdctlRun script = new EtcdctlRun(server.endpoint()).asMetastore();
    private volatile Function<TxnRequest, Status> admission = request -> Status.OK;

    private final class Store extends KVGrpc.KVImplBase {
        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> responses) {
            Status status = admission.apply(request);
            if (!status.isOk()) {
                responses.onError(status.asRuntimeException());
                return;
            }
            TxnResponse.Builder response = TxnResponse.newBuilder();
            for (RequestOp each : request.getSuccessList()) {
                for (RequestOp write : each.getRequestTxn().getSuccessList()) {
                    PutRequest put = write.getRequestPut();
                    stored.put(put.getKey().toStringUtf8(), put.getValue().toStringUtf8());
                }
                response.addResponsesBuilder().getResponseTxnBuilder().setSucceeded(true);
            }
            responses.onNext(response.build());
            responses.onCompleted();
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static String lines(int count, int valueBytes) {
        String value = "v".repeat(valueBytes);
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> "{\"key\":\"k%d\",\"value\":\"%s\"}\n".formatted(number, value))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @EnumSource
    void an_export_is_read_however_it_is_saved(SavedAs form) {
        var in = new ByteArrayInputStream(form.bytes("{\"key\":\"a\",\t\"value\":\"ü\"}\n"));

        assertThat(script.run(in, IMPORT)).isZero();

        assertThat(stored).containsExactly(entry("a", "ü"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'a','value':'1'} {'key':'b/','value':''}\n",
                "{'key':'a','value':'1'}\n{'key':'a','value':'1'}\n{'key':'b/',\n'value64':''}\n",
                "{'key':'a','value':'1','version':1}\n{'key':'b/','value':''}\n{'end':true}\n",
                "[\n\t{'key':'a','flags':0,'value':'MQ=='},\n\t{'key':'b/','flags':0.0,'value':''}\n]"
            })
    void other_exports_have_the_same_keys(String json) {
        assertThat(script.run(json.replace('\'', '"'), IMPORT)).isZero();

        assertThat(stored).containsExactly(entry("a", "1"), entry("b/", ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"key":"a","value":"Zürich"}              | is not UTF-8
                    {"key":"a","value64":5}                   | "value64" must be a text
                    {"key":"a","value":"1","value64":"Mg=="}  | exclude each other
                    {"key":"a","value":"1","value":"2"}       | Duplicate field
                    {"key":"a","value":"\\ud800"}             | half a character
                    {"key":"a"}                               | "value" is missing
                    {"key":"","value":"1"}                    | the key is empty
                    {"key":"k7","value":"other"}              | "k7" has another value in line 7
                    {"key":"a","value":"1"                    | not valid JSON
                    red\033[31m                               | not valid JSON
                    "a"                                       | expected an object
                    [{"key":"a","value":"MQ=="}]              | text or base64
                    {"key":"a","flags":0,"value":"MQ=="}      | text or base64
                    [{"key":"a","flags":0,"value":"a b"}]     | not base64
                    [{"key":"a","flags":42,"value":"MQ=="}]   | --ignore-flags
                    [{"key":"a","flags":0,"value":"MQ=="}     | marker at line: 61
                    """)
    void a_bad_line_is_named_before_anything_is_written(String line, String cause) {
        byte[] input = (lines(60, 1) + line + "\n").getBytes(ISO_8859_1);

        assertThat(script.run(new ByteArrayInputStream(input), IMPORT)).isEqualTo(3);

        assertThat(script.err())
                .startsWith("0 keys written")
                .containsPattern("line:? 61")
                .contains(cause)
                .doesNotContain("\033", "Source");
        assertThat(stored).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\r\n", "\uFEFF"})
    void empty_input_fails_unless_it_is_allowed(String input) {
        assertThat(script.run(input, IMPORT)).isEqualTo(3);
        assertThat(script.err()).contains("is empty", "--allow-empty");

        assertThat(script.run(input, List.of("import", "--allow-empty"))).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "{\"end\":true}"})
    void a_complete_list_of_no_keys_is_accepted(String input) {
        assertThat(script.run(input, IMPORT)).isZero();
    }

    @Test
    void no_line_is_taken_for_a_password() {
        assertThat(script.run(lines(60, 1), List.of("import", "--user=ann"))).isZero();

        assertThat(script.err()).contains("set ETCDCTL_PASSWORD");
        assertThat(stored).hasSize(60);
    }

    @Test
    void flags_say_what_may_be_lost() {
        String consul =
                """
                [{"key":"a","flags":18446744073709551615,"value":"MQ=="},
                 {"key":"a","flags":0,"value":"Mg=="}]
                """;

        assertThat(script.run(consul, List.of("import", "--ignore-flags", "--overwrite"))).isZero();

        assertThat(stored).containsExactly(entry("a", "2"));
    }

    @Test
    void transactions_fit_the_limit_of_the_member() {
        admission =
                request ->
                        request.getSerializedSize() > 200_000
                                ? EtcdError.REQUEST_TOO_LARGE.toStatus()
                                : Status.OK;

        assertThat(script.run(lines(50, 100_000), IMPORT)).isZero();

        assertThat(script.err()).isEqualTo("50 keys written, 0 existed already\n");
        assertThat(stored).hasSize(50);
    }

    @Test
    void a_large_input_is_checked_whole_before_it_is_written(@TempDir Path work) {
        List<String> command = List.of("import", "--work-dir=" + work);

        assertThat(script.run(lines(17, 1 << 20) + "?", command)).isEqualTo(3);
        assertThat(stored).isEmpty();
        assertThat(script.run(lines(17, 1 << 20), command)).isZero();
        assertThat(stored).hasSize(17);
    }

    @Test
    void too_large_a_value_is_named_before_anything_is_written() {
        admission =
                request ->
                        request.getSerializedSize() > 200_000
                                ? EtcdError.REQUEST_TOO_LARGE.toStatus()
                                : Status.OK;

        assertThat(script.run(lines(60, 1) + lines(1, 300_000).replace("k1", "large"), IMPORT))
                .isEqualTo(3);
        assertThat(script.err()).containsPattern("line:? 61").contains("too large");
        assertThat(stored).isEmpty();
    }

    @Test
    void keys_can_get_another_prefix_and_those_with_a_lease_are_left_out() {
        String input = lines(2, 1) + "{\"key\":\"k/lock\",\"value\":\"\",\"lease\":\"1f\"}\n";

        assertThat(script.run(input, List.of("import", "--prefix=k1", "--dest-prefix=new")))
                .isEqualTo(3);
        assertThat(script.run(input, List.of("import", "--prefix=k", "--dest-prefix=new")))
                .isZero();
        assertThat(script.err()).contains("1 key with a lease", "line 3", "--leased-keys");
        assertThat(stored).containsOnlyKeys("new1", "new2");
    }

    @ParameterizedTest
    @CsvSource({
        "PERMISSION_DENIED, the member rejected the 10 keys from \"k51\" in line 51 on",
        "DEADLINE_EXCEEDED, the 10 keys from \"k51\" in line 51 on may or may not have been written"
    })
    void a_failed_request_tells_what_was_written(Status.Code code, String outcome) {
        admission = request -> stored.isEmpty() ? Status.OK : code.toStatus();

        assertThat(script.run(lines(60, 1), IMPORT)).isEqualTo(1);

        assertThat(script.err())
                .startsWith(
                        "50 keys written, 0 existed already, up to \"k50\" in line 50; " + outcome);
    }
}
