package org.posthouse.activesync.wbxml;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.posthouse.budget.Budget;

/// Reads a document, and charges that to the request. ActiveSync uses no string tables, entities, processing
/// instructions or attributes (MS-ASWBXML section 2.1.3), so those are refused.
public final class WbxmlReader {
    public static final int DEPTH_MAX = 30;
    public static final int ELEMENTS_MAX = 200_000;

    static final int SWITCH_PAGE = 0;
    static final int END = 1;
    static final int STR_I = 3;
    static final int OPAQUE = 0xc3;
    static final int HAS_CONTENT = 0x40;
    static final int UTF_8 = 106;
    static final int ELEMENT_BYTES = 100;

    private static final int FIRST_TAG = 5;
    private static final int ELEMENT_STEPS = 20;

    private final byte[] bytes;
    private int at;
    private int page;
    private int elements;

    private WbxmlReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /// @throws WbxmlException if it is broken or beyond a limit
    public static Element read(byte[] document) {
        Budget.spend(document.length / 4);
        return new WbxmlReader(document).document();
    }

    private Element document() {
        int version = next();
        if (number() == 0) {
            int _ = number(); // The public identifier is in the string table.
        }
        int charset = number();
        if (version > 3 || (charset != UTF_8 && charset != 0)) {
            throw new WbxmlException("not WBXML 1.3 in UTF-8");
        }
        skip(number());
        return element(token(), 1);
    }

    private Element element(int token, int depth) {
        int code = token & ~HAS_CONTENT;
        if (code < FIRST_TAG || code >= HAS_CONTENT) {
            throw new WbxmlException("unexpected token " + token + " at byte " + (at - 1));
        }
        if (depth > DEPTH_MAX || ++elements > ELEMENTS_MAX) {
            throw new WbxmlException("more than " + DEPTH_MAX + " levels or " + ELEMENTS_MAX + " elements");
        }
        Budget.spend(ELEMENT_STEPS);
        Budget.hold(ELEMENT_BYTES);
        Element element = new Element(Tag.of(page, code));
        if (token != code) {
            readContent(element, depth);
        }
        return element;
    }

    /// A value may come in several pieces.
    private void readContent(Element element, int depth) {
        ByteArrayOutputStream joined = null;
        for (int token = token(); token != END; token = token()) {
            if (token != STR_I && token != OPAQUE) {
                element.add(element(token, depth + 1));
            } else if (element.bytes().length == 0) {
                element.set(token == STR_I ? Element.Form.STRING : Element.Form.OPAQUE, piece(token, 1));
            } else {
                if (joined == null) {
                    Budget.hold(3L * element.bytes().length);
                    joined = new ByteArrayOutputStream();
                    joined.writeBytes(element.bytes());
                }
                joined.writeBytes(piece(token, 3));
            }
        }
        if (joined != null) {
            element.set(Element.Form.OPAQUE, joined.toByteArray());
        }
    }

    private byte[] piece(int token, long copies) {
        int length = token == OPAQUE ? number() : stringLength();
        int start = at;
        skip(token == OPAQUE ? length : length + 1);
        Budget.spend(1);
        Budget.hold(copies * length);
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    private int stringLength() {
        int end = at;
        while (end < bytes.length && bytes[end] != 0) {
            end++;
        }
        return end - at;
    }

    private int token() {
        int token = next();
        while (token == SWITCH_PAGE) {
            page = next();
            token = next();
        }
        return token;
    }

    /// WBXML's `mb_u_int32`.
    private int number() {
        long value = 0;
        int part;
        do {
            part = next();
            value = value << 7 | (part & 0x7f);
            if (value > Integer.MAX_VALUE) {
                throw new WbxmlException("a number is too large at byte " + at);
            }
        } while (part >= 0x80);
        return (int) value;
    }

    private int next() {
        skip(1);
        return bytes[at - 1] & 0xff;
    }

    private void skip(int count) {
        if (count > bytes.length - at) {
            throw new WbxmlException("the document is truncated");
        }
        at += count;
    }
}
