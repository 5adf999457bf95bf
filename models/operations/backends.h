#pragma once
// The clients through which operations reach a cluster, found by their type: wire::AdminClient,
// registry::SubjectClient, audit::AuditLog and so on. models/workbench says how each one is made. Thread-safe.

#include "models/base/error.h"

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <typeindex>

namespace models::operations {

class Backends {
public:
    /// `make` runs on the worker that first asks for a T, and again after a failure. It may ask for other back ends.
    /// If T has a cancel() method, cancel() calls it.
    template <class T>
    void provide(std::function<Result<std::shared_ptr<T>>()> make) {
        Entry entry;
        entry.make = [make = std::move(make)]() -> Result<std::shared_ptr<void>> { return TRY(make()); };
        if constexpr (requires(T& backend) { backend.cancel(); })
            entry.cancel = [](void* backend) { static_cast<T*>(backend)->cancel(); };
        add(typeid(T), std::move(entry));
    }

    /// The pointer is never null, and stays valid as long as this object. Unsupported if nobody provides a T.
    template <class T>
    Result<T*> get() {
        return static_cast<T*>(TRY(find(typeid(T))));
    }

    /// Ends what the back ends are waiting for, and makes their later calls fail.
    void cancel();

private:
    struct Entry {
        std::function<Result<std::shared_ptr<void>>()> make;
        void (*cancel)(void*) = nullptr;
        std::shared_ptr<void> instance;
    };
    void add(std::type_index type, Entry entry);
    Result<void*> find(std::type_index type);

    std::mutex m_mutex; ///< Guards the members below. It is not held while a back end is made.
    std::map<std::type_index, Entry> m_entries;
    bool m_cancelled = false;
};

} // namespace models::operations
