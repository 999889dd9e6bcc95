package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ReflectionUtils;

/** The starter is compiled once, for several versions of Spring. A call that no other test makes must link too. */
@Tag("system")
class LinkageIT {
    private final Set<String> found = new TreeSet<>();
    private final Set<String> missing = new TreeSet<>();

    @Test
    void each_method_of_spring_that_the_starter_calls_exists() throws IOException {
        for (Resource file :
                new PathMatchingResourcePatternResolver().getResources("classpath*:io/rollcall/spring/**/*.class")) {
            ClassReader reader = new ClassReader(file.getContentAsByteArray());
            if (!reader.getClassName().startsWith("io/rollcall/spring/test/")) {
                reader.accept(new Methods(), 0);
            }
        }

        assertThat(found).hasSizeGreaterThan(50);
        assertThat(missing).isEmpty();
    }

    private void check(String owner, String name, String descriptor) {
        if (!owner.startsWith("[") && !owner.startsWith("java/") && descriptor.startsWith("(")) {
            (exists(owner, name, descriptor) ? found : missing).add(owner + "." + name + descriptor);
        }
    }

    private static boolean exists(String owner, String name, String descriptor) {
        try {
            Class<?> type = Class.forName(owner.replace('/', '.'), false, LinkageIT.class.getClassLoader());
            if (name.equals("<init>")) {
                return Stream.of(type.getDeclaredConstructors())
                        .map(Type::getConstructorDescriptor)
                        .anyMatch(descriptor::equals);
            }
            List<Method[]> methods =
                    List.of(type.getMethods(), ReflectionUtils.getAllDeclaredMethods(type), Object.class.getMethods());
            return methods.stream()
                    .flatMap(Stream::of)
                    .filter(method -> method.getName().equals(name))
                    .map(Type::getMethodDescriptor)
                    .anyMatch(descriptor::equals);
        } catch (ClassNotFoundException moved) {
            return false;
        }
    }

    private final class Methods extends ClassVisitor {
        Methods() {
            super(SpringAsmInfo.ASM_VERSION);
        }

        @Override
        public MethodVisitor visitMethod(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
            return new Calls();
        }
    }

    private final class Calls extends MethodVisitor {
        Calls() {
            super(SpringAsmInfo.ASM_VERSION);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            check(owner, name, descriptor);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Handle reference) {
                    check(reference.getOwner(), reference.getName(), reference.getDesc());
                }
            }
        }
    }
}
