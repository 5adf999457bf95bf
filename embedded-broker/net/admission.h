#pragma once
// Which connections the listeners of this process take.

#include <functional>

namespace broker::net {

/// If it is set, a listener closes every accepted socket for which it returns false, before a byte is read. Set it
/// before the first listener opens.
inline std::function<bool(int socket)>& admission() {
    static std::function<bool(int socket)> admits;
    return admits;
}

} // namespace broker::net
