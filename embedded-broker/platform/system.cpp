#include "embedded-broker/platform/system.h"

#include "embedded-broker/platform/thread.h"

#include <cstdlib>
#include <mutex>
#include <thread>

namespace platform {

std::string userName() {
    for (const char* variable : {"USER", "LOGNAME"})
        if (const char* value = std::getenv(variable); value != nullptr && *value != '\0')
            return value;
    const std::string name = nameOfUser(userId());
    return name.empty() ? "uid " + std::to_string(userId()) : name;
}

void wipe(void* bytes, std::size_t size) {
    for (auto* at = static_cast<volatile unsigned char*>(bytes); size > 0; --size)
        *at++ = 0;
}

void startThread(std::string name, std::function<void()> work) {
    // The thread must not end before it is detached. MinGW would then give its record to a new thread while the old
    // one still uses it, and the new thread's work would run twice or never.
    const auto detaching = std::make_shared<std::mutex>();
    const std::lock_guard starter(*detaching);
    std::thread([name = std::move(name), work = std::move(work), detaching] {
        nameThread(name);
        work();
        const std::lock_guard ending(*detaching);
    }).detach();
}

} // namespace platform
