package io.metastore.undo.actions;

import static io.metastore.undo.actions.Scene.labels;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.undo.store.Workspace;
import io.metastore.undo.versions.ChangeLog;
import io.metastore.undo.versions.VersionSpan;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ActionSearchTest {
    private static final String RECORD = "secrets/a/sh.helm.release.v1.shop.v2";

    private final Scene scene = new Scene();

    @Test
    void the_end_of_a_command_that_has_waited_for_its_release_is_no_action_of_its_own() {
        scene.later();
        long name = scene.create(RECORD, "Helm", labels("status=pending-upgrade"));
        for (int second = 0; second < 120; second++) {
            IntStream.range(0, 15).forEach(node -> scene.create("leases/a/" + node, "kubelet", ""));
            scene.store.pause(1_000);
        }
        long end = scene.write(RECORD, "Helm", labels("status=deployed"), "second");

        assertThat(scene.rowsAfter(end - 1)).isEmpty();
        assertThat(scene.actionsAfter(name - 1, ""))
                .singleElement()
                .matches(action -> action.last().revision() == end);
    }

    @Test
    void the_memory_of_a_list_does_not_grow_with_the_pods_that_controllers_replace() {
        var taken = new AtomicLong();
        var counting =
                new Workspace() {
                    @Override
                    public Path directory() {
                        return Path.of("target");
                    }

                    @Override
                    public void takeHeap(long bytes) {
                        taken.addAndGet(bytes);
                    }

                    @Override
                    public void takeDisk(long bytes) {}
                };
        for (int pod = 0; pod < 200; pod++) {
            scene.create(
                    "pods/a/" + pod,
                    "kube-controller-manager",
                    Scene.owner("ReplicaSet", "replicasets/a/web"));
            scene.delete("pods/a/" + pod);
            scene.store.pause(30_000);
        }

        var search =
                new ActionSearch(
                        new ChangeLog(scene.store, null), ByteString.EMPTY, Scene.PREFIX, counting);

        assertThat(
                        search.since(
                                        Filter.below(ByteString.EMPTY, false),
                                        VersionSpan.ALL,
                                        change -> {})
                                .wanted())
                .isEmpty();
        assertThat(taken.get()).isLessThan(20_000);
    }

    @Test
    void a_deleted_namespace_is_one_row() {
        List<String> objects = List.of("configmaps/blog/a", "services/specs/blog/b");
        scene.create("namespaces/blog", "setup", "");
        objects.forEach(key -> scene.create(key, "setup", ""));
        scene.later();
        long name = scene.mark("namespaces/blog");
        objects.forEach(scene::delete);
        scene.delete("namespaces/blog");

        assertThat(scene.rowsAfter(name - 1))
                .containsExactly("namespace/blog: 3 objects in blog deleted");
    }
}
