// Preloaded into a server, it leads connections to port 9 to the port RECEIVER_PORT.
//
// Recorded data has the URLs of its webhooks, but their receiver listens on another free port in each run.

#include <netinet/in.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

int connect(int socket, const struct sockaddr *address, socklen_t length) {
    const char *port = getenv("RECEIVER_PORT");
    if (!port || address->sa_family != AF_INET) return syscall(SYS_connect, socket, address, length);
    struct sockaddr_in target = *(const struct sockaddr_in *)address;
    if (target.sin_port == htons(9)) target.sin_port = htons(atoi(port));
    return syscall(SYS_connect, socket, &target, sizeof target);
}
