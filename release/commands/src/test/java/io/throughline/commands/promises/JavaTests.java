package io.throughline.commands.promises;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from a test class's source whether JUnit would run any of its tests. As in JUnit, a tag also counts if it comes from a
 * supertype, an enclosing class or a composed annotation. Types are found by their simple names, and a tag on any type of that name counts.
 */
final class JavaTests {

    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate", "ArchTest");
    private static final Set<String> TAG_ANNOTATIONS = Set.of("Tag", "Tags", "ArchTag");

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final Map<Path, ClassTree> parsed = new HashMap<>();
    private final Map<String, List<Path>> sourcesByName;
    private final List<String> excludedTags;

    /** @param sources the test sources of all modules */
    JavaTests(List<Path> sources, List<String> excludedTags) {
        this.sourcesByName = sources.stream()
                .collect(groupingBy(source -> source.getFileName().toString()));
        this.excludedTags = excludedTags;
    }

    boolean anyRuns(Path source) {
        ClassTree type = parse(source);
        return !type.getModifiers().getFlags().contains(Modifier.ABSTRACT) && anyRuns(type);
    }

    private boolean anyRuns(ClassTree type) {
        List<ClassTree> types = withSupertypes(type).toList();
        return types.stream().noneMatch(each -> isExcluded(each.getModifiers()))
                && types.stream().flatMap(each -> each.getMembers().stream()).anyMatch(this::runs);
    }

    private boolean runs(Tree member) {
        if (member instanceof ClassTree nested) {
            return has(nested.getModifiers(), Set.of("Nested")) && anyRuns(nested);
        }
        return (member instanceof MethodTree method && isRunningTest(method.getModifiers()))
                || (member instanceof VariableTree field && isRunningTest(field.getModifiers()));
    }

    private boolean isRunningTest(ModifiersTree modifiers) {
        return has(modifiers, TEST_ANNOTATIONS) && !isExcluded(modifiers);
    }

    private boolean isExcluded(ModifiersTree modifiers) {
        return has(modifiers, Set.of("Disabled"))
                || annotations(modifiers)
                        .filter(annotation -> TAG_ANNOTATIONS.contains(simpleName(annotation.getAnnotationType())))
                        .anyMatch(tag -> !Collections.disjoint(values(tag), excludedTags));
    }

    private static List<String> values(AnnotationTree tag) {
        List<String> values = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitLiteral(LiteralTree literal, @Nullable Void unused) {
                values.add(String.valueOf(literal.getValue()));
                return null;
            }
        }.scan(tag, null);
        if (values.isEmpty()) {
            throw new IllegalStateException("Write the value of " + tag + " as a literal, so that it can be checked.");
        }
        return values;
    }

    private boolean has(ModifiersTree modifiers, Set<String> names) {
        return annotations(modifiers).anyMatch(each -> names.contains(simpleName(each.getAnnotationType())));
    }

    /** Returns these annotations, and those of which they are composed. */
    private Stream<AnnotationTree> annotations(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream()
                .flatMap(annotation -> Stream.concat(
                        Stream.of(annotation),
                        declarations(annotation.getAnnotationType())
                                .filter(type -> type.getKind() == Tree.Kind.ANNOTATION_TYPE)
                                .flatMap(type -> annotations(type.getModifiers()))));
    }

    private Stream<ClassTree> withSupertypes(ClassTree type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                        .flatMap(this::declarations)
                        .filter(supertype -> !supertype.equals(type))
                        .flatMap(this::withSupertypes));
    }

    /** A library's type has none. */
    private Stream<ClassTree> declarations(Tree type) {
        return sourcesByName.getOrDefault(simpleName(type) + ".java", List.of()).stream()
                .map(this::parse);
    }

    private static String simpleName(Tree type) {
        return type.toString().replaceFirst("<.*", "").replaceFirst(".*\\.", "");
    }

    private ClassTree parse(Path source) {
        return parsed.computeIfAbsent(source, file -> {
            try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
                JavacTask task = (JavacTask) compiler.getTask(
                        null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(file));
                return (ClassTree) task.parse().iterator().next().getTypeDecls().get(0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
