#include "CIntrinsics.h"

#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

int intrinsic_is_long_double(const char *text, size_t count) {
    if (count == 0 || isspace((unsigned char)text[0])) return 0;
    char *end;
    errno = 0;
    long double number = strtold(text, &end);
    int is_out_of_range = errno == ERANGE && (isinf(number) || number == 0);
    return end == text + count && !is_out_of_range && !isnan(number);
}

int intrinsic_add_long_doubles(const char *first, const char *second, char *sum, size_t capacity) {
    long double number = strtold(first, NULL) + strtold(second, NULL);
    return isfinite(number) ? snprintf(sum, capacity, "%.17Lf", number) : -1;
}
