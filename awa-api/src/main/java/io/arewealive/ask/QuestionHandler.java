package io.arewealive.ask;

/** @deprecated Use {@link RequestHandler}. */
@Deprecated
@FunctionalInterface
public interface QuestionHandler {
    /** See {@link RequestHandler#handle}. */
    byte[] answer(String from, byte[] question) throws Exception;
}
