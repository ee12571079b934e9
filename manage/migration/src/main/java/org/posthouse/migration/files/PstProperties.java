package org.posthouse.migration.files;

import com.pff.DescriptorIndexNode;
import com.pff.PSTFile;
import com.pff.PSTObject;
import com.pff.PSTRecipient;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// What java-libpst reads but does not offer: properties by their numbers (MS-OXPROPS), and the tree of all nodes.
final class PstProperties {
    static final int DISPLAY_NAME = 0x3001;

    private static final int ENTRY_ID = 0x0fff;

    private PstProperties() {}

    static int number(PSTObject item, int property) throws IOException {
        return (Integer) call(PSTObject.class, item, "getIntItem", List.of(int.class), property);
    }

    static int number(PSTRecipient recipient, int property) throws IOException {
        return (Integer) call(PSTRecipient.class, recipient, "getInt", List.of(int.class), property);
    }

    /// The library takes 8-bit text without a code page for UTF-8.
    static String text(PSTObject item, int property) throws IOException {
        return text(item, property, "windows-1252");
    }

    /// @param charset of such a text that is not UTF-8
    static String text(PSTObject item, int property, String charset) throws IOException {
        List<Class<?>> types = List.of(int.class, int.class, String.class);
        String text = (String) call(PSTObject.class, item, "getStringItem", types, property, 0, null);
        return text.indexOf('\ufffd') < 0
                ? text
                : (String) call(PSTObject.class, item, "getStringItem", types, property, 0, charset);
    }

    /// Empty if there is none.
    static byte[] binary(PSTObject item, int property) throws IOException {
        return call(PSTObject.class, item, "getBinaryItem", List.of(int.class), property) instanceof byte[] value
                ? value
                : new byte[0];
    }

    /// A value of any type as it is stored; empty if there is none.
    static byte[] raw(PSTObject item, int property) throws IOException {
        try {
            Object value = ((Map<?, ?>) get(PSTObject.class.getDeclaredField("items"), item)).get(property);
            if (value == null || !large(item, property)) {
                return value == null
                        ? new byte[0]
                        : (byte[]) get(value.getClass().getField("data"), value);
            }
            Object apart = ((Map<?, ?>) get(PSTObject.class.getDeclaredField("localDescriptorItems"), item))
                    .get(get(value.getClass().getField("entryValueReference"), value));
            return (byte[]) call(apart.getClass(), apart, "getData", List.of());
        } catch (ReflectiveOperationException e) {
            throw new IOException(e);
        }
    }

    /// The number that a named property has in this file; -1 if no item has it.
    static int named(PSTFile file, int longId, int propertySet) throws IOException {
        return (Integer)
                call(PSTFile.class, file, "getNameToIdMapItem", List.of(int.class, int.class), longId, propertySet);
    }

    /// Empty if there is none.
    static byte[] entryId(PSTRecipient recipient) throws IOException {
        try {
            Object value = ((Map<?, ?>) get(PSTRecipient.class.getDeclaredField("details"), recipient)).get(ENTRY_ID);
            return value == null ? new byte[0] : (byte[]) get(value.getClass().getField("data"), value);
        } catch (ReflectiveOperationException e) {
            throw new IOException(e);
        }
    }

    /// Whether a value is so large that it lies apart. If that cannot be read, the library calls it empty.
    static boolean large(PSTObject item, int property) throws IOException {
        try {
            Object value = ((Map<?, ?>) get(PSTObject.class.getDeclaredField("items"), item)).get(property);
            return value != null
                    && (Boolean) get(value.getClass().getField("isExternalValueReference"), value)
                    && (Integer) get(value.getClass().getField("entryValueReference"), value) != 0;
        } catch (ReflectiveOperationException e) {
            throw new IOException(e);
        }
    }

    /// The ids of all nodes by that of their parent.
    static Map<Integer, List<Integer>> children(PSTFile file) throws IOException {
        Map<Integer, List<Integer>> children = new TreeMap<>();
        ((Map<?, ?>) call(PSTFile.class, file, "getChildDescriptorTree", List.of()))
                .forEach((parent, nodes) -> children.put(
                        (Integer) parent,
                        ((List<?>) nodes)
                                .stream()
                                        .map(node -> ((DescriptorIndexNode) node).descriptorIdentifier)
                                        .toList()));
        return children;
    }

    private static Object get(Field field, Object owner) throws IllegalAccessException {
        field.setAccessible(true);
        return field.get(owner);
    }

    private static Object call(Class<?> type, Object on, String name, List<Class<?>> types, Object... arguments)
            throws IOException {
        try {
            Method method = type.getDeclaredMethod(name, types.toArray(Class<?>[]::new));
            method.setAccessible(true);
            return method.invoke(on, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }
}
