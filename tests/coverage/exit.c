/* exit.c - saves the coverage counters of child processes, which end with _exit(). `make coverage`
 * has the linker put this function in front of the real one. */
void __gcov_dump(void);
_Noreturn void __real__exit(int status);
_Noreturn void __wrap__exit(int status);

_Noreturn void __wrap__exit(int status)
{
    __gcov_dump();
    __real__exit(status);
}
