package io.metastore.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.google.protobuf.ByteString;
import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.metastore.node.access.Caller;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.FindRequest;
import io.metastore.node.browse.ReadPoint;
import io.metastore.query.Query;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What all services of a node have in common. */
final class NodeServicesTest {
    private static final Caller CALLER = Caller.ofMember(Runnable::run);

    private static final Set<String> NOT_OF_DEFAULT = Set.of("counts", "refusals");
    private static SoloMember member;

    @BeforeAll
    static void start() throws Exception {
        member = new SoloMember();
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    /** Sends each service an empty request, which many of them must reject. */
    @Test
    void errors_are_in_the_stage_and_never_thrown() throws Exception {
        Set<String> failed = new TreeSet<>();
        for (Object service : services()) {
            for (Method method : service.getClass().getDeclaredMethods()) {
                if (isRequest(method) && call(service, method).isCompletedExceptionally()) {
                    failed.add(service.getClass().getSimpleName() + "." + method.getName());
                }
            }
        }
        assertThat(failed)
                .contains(
                        "KvService.range",
                        "KvService.put",
                        "KvService.deleteRange",
                        "ElectionService.proclaim",
                        "ElectionService.resign",
                        "LeadershipTransfer.move");
    }

    private static List<Object> services() throws ReflectiveOperationException {
        Node node = member.node();
        List<Object> services = new ArrayList<>();
        for (Object owner : List.of(node.services(), node.tenant())) {
            for (Method method : owner.getClass().getDeclaredMethods()) {
                if (Modifier.isPublic(method.getModifiers())
                        && method.getParameterCount() == 0
                        && !NOT_OF_DEFAULT.contains(method.getName())) {
                    services.add(method.invoke(owner));
                }
            }
        }
        services.add(node.tenant().authentication().service());
        services.add(node.tenant().authentication().signIn());
        services.add(node.tenant().maintenance().hashes());
        services.add(node.tenant().maintenance().defragmentation());
        services.add(node.membership().transfer());
        return services;
    }

    private static boolean isRequest(Method method) {
        Class<?>[] parameters = method.getParameterTypes();
        return Modifier.isPublic(method.getModifiers())
                && CompletionStage.class.isAssignableFrom(method.getReturnType())
                && parameters.length == 2
                && Message.class.isAssignableFrom(parameters[0])
                && parameters[1] == Caller.class;
    }

    private static CompletableFuture<?> call(Object service, Method method)
            throws IllegalAccessException {
        MessageLite empty =
                Internal.getDefaultInstance(
                        method.getParameterTypes()[0].asSubclass(MessageLite.class));
        try {
            return ((CompletionStage<?>) method.invoke(service, empty, CALLER))
                    .toCompletableFuture();
        } catch (InvocationTargetException e) {
            return fail(method + " throws", e.getCause());
        }
    }

    /** Metrics would miss what another instance rejects. */
    @Test
    void every_interface_uses_the_same_services() {
        Caller neverAnswered = Caller.ofMember(task -> {});
        FindRequest search =
                new FindRequest(
                        ByteString.EMPTY,
                        ByteString.copyFromUtf8("text"),
                        FindRequest.Where.KEY,
                        ByteString.EMPTY,
                        1,
                        new ReadPoint(0, true),
                        Query.NONE);
        BrowseService browsing = member.node().tenant().browsing();
        long before = browsing.rejected();

        List<CompletionStage<?>> searches =
                Arrays.asList(
                        browsing.find(search, neverAnswered),
                        member.node().tenant().browsing().find(search, neverAnswered));

        assertThat(searches.get(1).toCompletableFuture()).isCompletedExceptionally();
        assertThat(browsing.rejected()).isEqualTo(before + 1);
    }
}
