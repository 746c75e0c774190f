// Names of functions. dladdr knows only exported ones, so those of the program come from its symbol table.
#define _GNU_SOURCE
#include "CThreads.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <link.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>
#include <zlib.h>

extern char *swift_demangle(const char *name, size_t length, char *buffer, size_t *size, uint32_t flags);

static const Elf64_Shdr *section(const char *file, const char *name) {
    if (!file) return NULL;
    const Elf64_Ehdr *header = (const void *)file;
    const Elf64_Shdr *all = (const void *)(file + header->e_shoff);
    for (int index = 0; index < header->e_shnum; index++)
        if (strcmp(file + all[header->e_shstrndx].sh_offset + all[index].sh_name, name) == 0) return &all[index];
    return NULL;
}

// A packaged program is stripped, and carries a gzipped ELF file with its symbols (deploy/package/strip).
static char *unpack_symbols(const char *program) {
    const Elf64_Shdr *packed = section(program, ".laurel_symbols");
    if (!packed) return NULL;
    z_stream stream = {.next_in = (Bytef *)program + packed->sh_offset, .avail_in = (uInt)packed->sh_size};
    // gzip ends with the original size.
    memcpy(&stream.avail_out, stream.next_in + stream.avail_in - 4, 4);
    char *file = malloc(stream.avail_out);
    stream.next_out = (Bytef *)file;
    bool is_whole = file && inflateInit2(&stream, 16 + MAX_WBITS) == Z_OK && inflate(&stream, Z_FINISH) == Z_STREAM_END;
    inflateEnd(&stream);
    if (is_whole) return file;
    free(file);
    return NULL;
}

static const char *function_at(uintptr_t offset, const char *file) {
    const Elf64_Shdr *table = section(file, ".symtab"), *names = section(file, ".strtab");
    if (!table || !names) return NULL;
    const Elf64_Sym *symbol = (const void *)(file + table->sh_offset);
    for (size_t left = table->sh_size / sizeof *symbol; left > 0; left--, symbol++)
        if (ELF64_ST_TYPE(symbol->st_info) == STT_FUNC && offset - symbol->st_value < symbol->st_size)
            return file + names->sh_offset + symbol->st_name;
    return NULL;
}

static char *describe(uintptr_t address, const char *symbols) {
    Dl_info place;
    struct link_map *image;
    if (!dladdr1((void *)address, &place, (void **)&image, RTLD_DL_LINKMAP)) return NULL;
    uintptr_t offset = address - image->l_addr;
    bool is_program = image->l_name[0] == 0;
    const char *name = is_program ? function_at(offset, symbols) : place.dli_sname;
    char *readable = name ? swift_demangle(name, strlen(name), NULL, NULL, 0) : NULL;
    char *line;
    if (asprintf(&line, "%s+%#lx %.400s", basename(place.dli_fname), offset, readable ? readable : name ? name : "?") < 0) line = NULL;
    free(readable);
    return line;
}

void laurel_describe_frames(const uintptr_t *frames, int count, char **lines) {
    // This is the running program even after an upgrade has replaced its file.
    int file = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
    off_t size = file < 0 ? 0 : lseek(file, 0, SEEK_END);
    char *program = mmap(NULL, size, PROT_READ, MAP_PRIVATE, file, 0);
    if (file >= 0) close(file);
    if (program == MAP_FAILED) program = NULL;
    char *unpacked = unpack_symbols(program);
    for (int index = 0; index < count; index++) lines[index] = describe(frames[index], unpacked ? unpacked : program);
    free(unpacked);
    if (program) munmap(program, size);
}
