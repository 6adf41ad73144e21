package io.metastore.undo.actions;

import io.metastore.text.ShellWord;
import io.metastore.undo.kubectl.ObjectKind;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.objects.StoredObject;
import java.util.Optional;

/**
 * An object that an action has created, and that only Kubernetes may delete. Removing its key would
 * bypass the clean-up.
 *
 * @param destroys what its deletion does
 */
public record Removal(ObjectName object, String destroys) {

    public String command() {
        return "kubectl delete "
                + ShellWord.quote(object.text())
                + (object.namespace().isEmpty()
                        ? ""
                        : " -n " + ShellWord.quote(object.namespace()));
    }

    /** Empty if its key can simply be removed. */
    static Optional<Removal> of(ObjectName object, StoredObject now, boolean hasDependents) {
        String destroys =
                switch (object.kind().folder()) {
                    case "pods" -> "stops its containers";
                    case "persistentvolumeclaims" ->
                            "erases its volume, unless that has the policy Retain";
                    case "persistentvolumes" -> "gives up the volume, and may erase its data";
                    case "namespaces" ->
                            "deletes all that is in it, also what others have added since";
                    case ObjectKind.DEFINITIONS ->
                            "deletes all objects of that kind, also those that others have added since";
                    default -> "";
                };
        if (destroys.isEmpty() && hasDependents) {
            destroys = "deletes all that it owns";
        } else if (destroys.isEmpty()
                && (now.hasFinalizers() || (!now.isReadable() && !HelmRuns.isRecord(object)))) {
            destroys = "deletes it, and what its finalizers clean up";
        }
        return destroys.isEmpty() ? Optional.empty() : Optional.of(new Removal(object, destroys));
    }
}
