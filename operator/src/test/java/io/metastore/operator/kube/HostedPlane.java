package io.metastore.operator.kube;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A real API server in a tenant, with a controller that watches its objects and a client that lists
 * them all the time.
 */
final class HostedPlane implements AutoCloseable {
    private static final int OBJECTS = 25;
    private static final long LOOK_MILLIS = 250;

    private final ControlPlane server;
    private final KubernetesClient client;
    private final SharedIndexInformer<ConfigMap> informer;
    private final List<String> uids = new ArrayList<>();
    private final List<String> losses = new CopyOnWriteArrayList<>();
    private final AtomicInteger lists = new AtomicInteger();
    private final Thread lister = new Thread(this::list, "lister");

    /**
     * @param directory has the entries of the tenant's secret
     */
    HostedPlane(Path directory, String endpoints) throws IOException {
        server = ControlPlane.onStore(directory, endpoints);
        client = server.client();
        for (int n = 0; n < OBJECTS; n++) {
            uids.add(create("object-" + n).getMetadata().getUid());
        }
        informer =
                client.configMaps()
                        .inNamespace(KubeLab.NAMESPACE)
                        .inform(
                                new ResourceEventHandler<>() {
                                    @Override
                                    public void onAdd(ConfigMap added) {}

                                    @Override
                                    public void onUpdate(ConfigMap before, ConfigMap after) {}

                                    @Override
                                    public void onDelete(ConfigMap deleted, boolean unseen) {
                                        losses.add(
                                                "the controller has lost "
                                                        + deleted.getMetadata().getName());
                                    }
                                });
        lister.setDaemon(true);
        lister.start();
    }

    private ConfigMap create(String name) {
        return client.configMaps()
                .inNamespace(KubeLab.NAMESPACE)
                .resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .build())
                .create();
    }

    private void list() {
        while (true) {
            try {
                List<String> seen =
                        KubeLab.uids(
                                client.configMaps()
                                        .inNamespace(KubeLab.NAMESPACE)
                                        .list()
                                        .getItems());
                if (!seen.containsAll(uids)) {
                    losses.add("a list had %d objects".formatted(seen.size()));
                }
                lists.incrementAndGet();
            } catch (KubernetesClientException unavailable) {
                // No answer is right while the store is gone.
            }
            try {
                Thread.sleep(LOOK_MILLIS);
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    /** The same process lists, writes and watches again. */
    void servesAgain(KubeLab lab) throws InterruptedException {
        int before = lists.get();
        lab.await("a list", () -> lists.get() > before + 1);
        create("afterwards");
        lab.await(
                "the controller sees a new object",
                () -> informer.getStore().getByKey(KubeLab.NAMESPACE + "/afterwards") != null);
    }

    /** Each time at which an object was missing. */
    List<String> losses() {
        return losses;
    }

    @Override
    public void close() throws IOException {
        lister.interrupt();
        informer.close();
        client.close();
        server.close();
    }
}
