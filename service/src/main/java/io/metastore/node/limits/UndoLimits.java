package io.metastore.node.limits;

import io.metastore.sharing.Budget;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** What the undos of a tenant may take together. Their files are in the directory. */
public record UndoLimits(
        Budget jobs, Budget memory, Budget disk, BooleanSupplier diskHasRoom, Path directory) {}
