package asdrawn.extension;

import asdrawn.Code.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;

/** The files that `settings.ts` writes. Each line has a key and a value, with a tab between them. */
final class Plan {
  final Set<String> functions;
  private final Set<String> objects;
  private final Map<String, String> roles;
  private final Path folder;

  Plan(Path folder) {
    this.folder = folder;
    functions = read("functions").keySet();
    objects = read("objects").keySet();
    roles = read("roles");
  }

  Map<String, String> read(String name) {
    Map<String, String> entries = new HashMap<>();
    try {
      for (String line : Files.readAllLines(folder.resolve(name + ".tsv"))) entries.put(line.split("\t")[0], line.split("\t", -1)[1]);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    return entries;
  }

  /** A nested class has the role of its file. Generated proxies and mocks are library code. */
  Role roleOf(String internalName) {
    String role = roles.get(internalName.split("\\$", 2)[0].replace('/', '.'));
    return role == null || internalName.matches(".*\\$(\\$|MockitoMock|Hibernate|ByteBuddy).*") ? Role.LIBRARY : Role.valueOf(role);
  }

  boolean namesObject(String className) {
    return objects.stream().anyMatch(className.toLowerCase(Locale.ROOT).replace("_", "")::contains);
  }
}
