package io.metastore.surface;

import io.metastore.rest.reference.OpenApi;
import java.io.IOException;
import java.nio.file.Path;

/** The whole surface of the program on the class path. */
public final class ProgramSurface {
    private ProgramSurface() {}

    /** Prints it. The argument is the directory with the sources of that program. */
    public static void main(String... arguments) throws IOException {
        System.out.print(of(Path.of(arguments[0])).text());
    }

    static Surface of(Path repository) throws IOException {
        var surface = new Surface();
        new SettingSurface(surface).addAll();
        new CommandSurface(surface).addAll();
        new RestSurface(surface, YamlNode.parse(OpenApi.text())).addAll();
        new GrpcSurface(surface).addAll(repository.resolve("api/src/main/proto"));
        new ResourceSurface(surface).addAll(repository.resolve("deploy/crds"));
        return surface;
    }
}
