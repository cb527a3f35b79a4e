/* file.h - reads, writes and renames whole files.
 * Layer: base. These functions do I/O. Unless stated otherwise they return SW_OK, SW_ENOTFOUND if a
 * path does not exist, or SW_EIO, and put the details in *err. */
#ifndef BASE_FILE_H
#define BASE_FILE_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>
#include <sys/types.h>

/* Appends the contents of a file to `out`. Returns SW_EFULL if the file has more than `max` bytes.
 * After a failure `out` may hold some of the file. */
enum sw_code sw_file_read(const char *path, size_t max, struct sw_buf *out,
                          struct sw_err *err) SW_MUST_USE;
/* Returns false if the path is a pipe, socket or device, since reading one may block or never end.
 * Returns true otherwise, even for a missing file. */
bool sw_file_is_regular(const char *path);
/* Returns whether `path` is a directory, or a symbolic link to one. */
bool sw_file_is_folder(const char *path);
/* Deletes `path` and everything below it, without following symbolic links. Returns false, with
 * errno set, at the first entry that cannot be deleted. */
bool sw_file_remove_tree(const char *path);
/* Reads the first line of a secret file, without its newline, into the empty buffer `out`. Returns
 * SW_EINVALID if the line is empty or if other users may read or write the file. */
enum sw_code sw_file_secret(const char *path, struct sw_buf *out, struct sw_err *err) SW_MUST_USE;
/* Resolves a path that is written in the file `from` and appends the result to `out`. A relative
 * path is relative to the directory of `from`. */
void sw_file_resolve(const char *from, struct sw_str path, struct sw_buf *out);
/* Calls write(2) until all `n` bytes are written. Returns SW_EFULL if the disk is full. */
enum sw_code sw_file_write_all(int fd, const void *bytes, size_t n, struct sw_err *err) SW_MUST_USE;
/* Checks whether two paths lead to the same existing file or folder. */
bool sw_file_is_same(const char *a, const char *b);
/* Gives `path` a new text like sw_file_replace(), as an editor would: the file keeps its mode and,
 * if permitted, its owner, and a symbolic link is followed. A new file gets its folder's owner. */
enum sw_code sw_file_rewrite(const char *path, struct sw_str text, struct sw_err *err) SW_MUST_USE;
/* Replaces the contents of `path` atomically: writes a temporary file in the same directory, syncs
 * it, renames it and syncs the directory. The file is created with mode 0640. Returns SW_EFULL if
 * the disk is full. */
enum sw_code sw_file_replace(const char *path, struct sw_str text, struct sw_err *err) SW_MUST_USE;
/* Syncs the directory that contains `path`, so that files created or renamed there survive a
 * crash. */
enum sw_code sw_file_sync_folder(const char *path, struct sw_err *err) SW_MUST_USE;
/* Exchanges two folders of one directory atomically. The files in `staged` reach the disk first,
 * so `folder` is whole after a crash. Fails on a mount point, and on some network file systems. */
enum sw_code sw_file_exchange(const char *staged, const char *folder,
                              struct sw_err *err) SW_MUST_USE;
/* Gives `path` the owner and group of the directory that contains `like`, and those bits of `mode`
 * that this directory also has. Used when root creates a file for the service. */
enum sw_code sw_file_inherit_owner(const char *path, mode_t mode, const char *like,
                                   struct sw_err *err) SW_MUST_USE;
/* Renames `path` to `to` if `path` exists, and sets *was to whether it did. A missing `path` is not
 * an error. Returns SW_EINVALID if `to` already exists. */
enum sw_code sw_file_set_aside(const char *path, const char *to, bool *was,
                               struct sw_err *err) SW_MUST_USE;
/* Lists the paths in `dir` that end in `suffix`, sorted bytewise, skipping hidden files. The caller
 * frees them with sw_file_list_free(). A missing directory gives an empty list. */
enum sw_code sw_file_list(const char *dir, const char *suffix, char ***paths, size_t *n,
                          struct sw_err *err) SW_MUST_USE;
/* Frees the first `n` paths of a list, and the array. `paths` may be NULL if `n` is 0. */
void sw_file_list_free(char **paths, size_t n);
/* Returns the last component of a path, as a pointer into it. */
const char *sw_file_name(const char *path);
/* Appends the folder of `path` to `out`, without a trailing slash. */
void sw_file_folder(const char *path, struct sw_buf *out);
/* Checks whether the file can be read and begins with the bytes of `magic`. */
bool sw_file_starts_with(const char *path, struct sw_str magic);

#endif
