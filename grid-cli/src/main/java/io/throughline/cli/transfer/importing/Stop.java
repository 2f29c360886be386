package io.throughline.cli.transfer.importing;

import io.throughline.cli.terminal.ExitCode;

/**
 * Why an import ends before the file does.
 *
 * @param advice a sentence that ends the message, after a space; may be empty
 */
record Stop(ExitCode exitCode, String message, String advice) {}
