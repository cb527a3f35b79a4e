/* ops_internal.h - the instruction set, as one table that the emitter, verifier, evaluator and
 * disassembler share. Private to lang.
 *
 * An instruction is 8 bytes: op and a have 8 bits; b, c and d have 16 bits. In the table, four
 * letters give the roles of a, b, c and d:
 *
 *   w  register that is written
 *   u  register that is read and written
 *   t  first of the three registers of a loop
 *   v  value: a register, constant, variable, event field or group value (see code_internal.h)
 *   k  index of a constant
 *   f  index of a native function
 *   i  immediate number
 *   j  forward jump target
 *   l  backward jump target, just after the loop's NEXT
 *   o  jump target for a term that decides its && or ||. SW_AT_END means "return the result at
 *      once". SW_AT_LAST also returns a if the term does not decide, provided that a is a bool
 *   -  not used
 *
 * Unknown and error values need no instructions of their own: every instruction propagates them. */
#ifndef LANG_OPS_INTERNAL_H
#define LANG_OPS_INTERNAL_H

/* Declares the two instructions for a comparison: one as a term of &&, one as a term of ||. */
#define SW_RELATION_OPS(X, name, sign, what)                                                       \
    X(AND_##name, "uvvo", "a = a && b " sign " c, " what "; jump to d if decided")                 \
    X(OR_##name, "uvvo", "a = a || b " sign " c, " what "; jump to d if decided")

#define SW_OPS(X)                                                                                  \
    X(RETURN, "-v--", "return b")                                                                  \
    X(MOVE, "wv--", "a = b")                                                                       \
    X(BOOL, "wi--", "a = true or false")                                                           \
    X(JUMP, "---j", "jump to d")                                                                   \
    X(IF, "wvjj", "b true: continue; false: jump to d; else a = b, jump to c")                     \
    X(AND, "uv-o", "a = a && b; jump to d if decided")                                             \
    X(OR, "uv-o", "a = a || b; jump to d if decided")                                              \
    X(AND_NOT, "uv-o", "a = a && !b; jump to d if decided")                                        \
    X(OR_NOT, "uv-o", "a = a || !b; jump to d if decided")                                         \
    X(AND_SET, "uvko", "a = a && item b is in the set of bits c; jump to d if decided")            \
    X(OR_SET, "uvko", "a = a || item b is in the set of bits c; jump to d if decided")             \
    SW_RELATION_OPS(X, LT_I, "<", "ints, amounts or dates")                                        \
    SW_RELATION_OPS(X, LE_I, "<=", "ints, amounts or dates")                                       \
    SW_RELATION_OPS(X, EQ_I, "==", "ints, amounts, dates, items or persons")                       \
    SW_RELATION_OPS(X, NE_I, "!=", "ints, amounts, dates, items or persons")                       \
    SW_RELATION_OPS(X, LT_F, "<", "doubles")                                                       \
    SW_RELATION_OPS(X, LE_F, "<=", "doubles")                                                      \
    SW_RELATION_OPS(X, EQ_F, "==", "doubles")                                                      \
    SW_RELATION_OPS(X, NE_F, "!=", "doubles")                                                      \
    X(NOT, "wv--", "a = !b")                                                                       \
    X(ADD_I, "wvv-", "a = b + c, ints or amounts")                                                 \
    X(SUB_I, "wvv-", "a = b - c, ints or amounts")                                                 \
    X(MUL_I, "wvv-", "a = b * c, ints")                                                            \
    X(ADD_F, "wvv-", "a = b + c, doubles")                                                         \
    X(SUB_F, "wvv-", "a = b - c, doubles")                                                         \
    X(MUL_F, "wvv-", "a = b * c, doubles")                                                         \
    X(DIV_F, "wvv-", "a = b / c, doubles")                                                         \
    X(MUL_MF, "wvv-", "a = amount b * number c")                                                   \
    X(DIV_MM, "wvv-", "a = amount b / amount c, a number")                                         \
    X(TO_NUMBER, "wv--", "a = whole number or amount (in yuan) b as a number")                     \
    X(TO_MONEY, "wv--", "a = b yuan as an amount")                                                 \
    X(FIELD, "wvii", "a = field c of record b; d - 1 names the source when it is missing")         \
    X(TAG, "wvi-", "a = item b, marked as one of enum c")                                          \
    X(CALL1, "wv-f", "a = d(b)")                                                                   \
    X(CALL2, "wvvf", "a = d(b, c)")                                                                \
    X(CALL, "wiif", "a = d(the c registers from b on)")                                            \
    X(LIST, "wi--", "a = new list with capacity b")                                                \
    X(LIST_LIKE, "wv--", "a = new list with the capacity of list b")                               \
    X(PUSH, "uv-j", "append b to list a; if b is undefined, a = b, jump to d")                     \
    X(PUSH_SOME, "uv-j", "like PUSH for the content of optional b, if any")                        \
    X(PUSH_ANY, "uv--", "append b to list a, even if it is unknown or an error")                   \
    X(MAP, "wi--", "a = new map with capacity b")                                                  \
    X(PUT, "uvvj", "a[b] = c; on failure a = the error, jump to d")                                \
    X(PUT_SOME, "uvvj", "like PUT for the content of optional c, if any")                          \
    X(EACH, "tvij", "start a loop over b; on failure register c = error, jump to d")               \
    X(NEXT, "tiij", "register a + 2 = next element; jump to d if there is none")                   \
    X(LOOP, "tiil", "if there is a next element, load it and jump back to d")                      \
    X(COUNT, "uv--", "a = a + 1 when b is true")                                                   \
    X(ONE, "u---", "a = (a == 1)")                                                                 \
    X(READ, "wi--", "a = shared stream read b")                                                    \
    X(READ_FOR, "wiv-", "a = stream read b for the loop element c")                                \
    X(MACRO, "wi--", "a = shared macro b")                                                         \
    X(FETCH, "----", "let the host fill in the variables that hold lists")                         \
    X(FIRED, "wi--", "a = whether rule b is active")                                               \
    X(TODAY, "w---", "a = today")                                                                  \
    X(DAY_ADD, "wvv-", "a = b + c where either may have a slope")                                  \
    X(DAY_SUB, "wvv-", "a = b - c where either may have a slope")                                  \
    X(DAY_CMP, "wvvi", "a = b compared with c by operator d; updates the horizon")                 \
    X(DAILY, "wv--", "a = b; the horizon becomes tomorrow if b has a slope")                       \
    X(KNOWN, "wv--", "a = b is not unknown")                                                       \
    X(OR_VALUE, "wv-j", "b known: a = b, jump to d; else continue")

#define SW_AT_END  0xffffU
#define SW_AT_LAST 0xfffeU

enum op_code {
#define X(name, operands, doc) I_##name,
    SW_OPS(X)
#undef X
};

#endif
