package io.arewealive.testkit;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The forms in which editors, spreadsheets and Windows tools save the same text. */
public enum SavedAs {
    /** UTF-8 with Unix line ends. */
    PLAIN,
    /** UTF-8 with a byte order mark. */
    BOM,
    /** UTF-8 with Windows line ends. */
    CRLF,
    /** UTF-8 with a byte order mark and Windows line ends, as Notepad and Excel write it. */
    BOM_CRLF,
    /** UTF-16 little-endian, the default of Windows PowerShell. */
    UTF_16_LE,
    /** UTF-16 big-endian. */
    UTF_16_BE,
    /** No line end after the last line. */
    NO_FINAL_LINE_END,
    /** Empty lines and a line of spaces at the end. */
    TRAILING_BLANK_LINES;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Writes a text, which must end with a line end, in this form. */
    public Path write(Path file, String text) throws IOException {
        String withCrlf = text.replace("\n", "\r\n");
        return Files.write(
                file,
                switch (this) {
                    case PLAIN -> text.getBytes(UTF_8);
                    case BOM -> (BYTE_ORDER_MARK + text).getBytes(UTF_8);
                    case CRLF -> withCrlf.getBytes(UTF_8);
                    case BOM_CRLF -> (BYTE_ORDER_MARK + withCrlf).getBytes(UTF_8);
                    case UTF_16_LE -> (BYTE_ORDER_MARK + withCrlf).getBytes(UTF_16LE);
                    case UTF_16_BE -> (BYTE_ORDER_MARK + withCrlf).getBytes(UTF_16BE);
                    case NO_FINAL_LINE_END ->
                        text.substring(0, text.length() - 1).getBytes(UTF_8);
                    case TRAILING_BLANK_LINES -> (text + "\n  \n\n").getBytes(UTF_8);
                });
    }
}
