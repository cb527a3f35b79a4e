/* replay.h - declares the entry point of every fuzz target, and defines a main() that replays files
 * when there is no fuzzer (tests/fuzz/corpus.t). Each target includes it once. */
#ifndef TESTS_FUZZ_REPLAY_H
#define TESTS_FUZZ_REPLAY_H

#include <stdint.h>
#include <stdio.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
/* Prepares a target before its first input. Defining it is optional. */
__attribute__((weak)) int LLVMFuzzerInitialize(int *argc, char ***argv);

#ifdef SW_LIBFUZZER
#define IS_REPLAY 0
#else
#define IS_REPLAY 1

int main(int argc, char **argv)
{
    static uint8_t bytes[1 << 20];

    if (LLVMFuzzerInitialize != NULL)
        LLVMFuzzerInitialize(&argc, &argv);
    for (int i = 1; i < argc; i++) {
        FILE *f = fopen(argv[i], "rb");

        if (f == NULL) {
            perror(argv[i]);
            return 1;
        }
        LLVMFuzzerTestOneInput(bytes, fread(bytes, 1, sizeof(bytes), f));
        fclose(f);
    }
    return argc > 1 ? 0 : 2;
}
#endif

#endif
