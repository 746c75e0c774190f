// Password hashing and strength estimation.
#include <argon2.h>
#include <zxcvbn.h>
