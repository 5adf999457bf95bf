#pragma once
// Inside models/network: starts one of the user's own programs, such as ssh or kubectl.

#include "models/base/error.h"
#include "models/network/descriptor.h"

#include <QByteArrayList>
#include <sys/types.h>

namespace models::network {

struct ChildCommand {
    QString program = {};            ///< Its path.
    QByteArrayList arguments = {};   ///< The first is its name.
    QByteArrayList environment = {}; ///< NAME=VALUE, which replaces that variable of ours.
    bool hasOutput = false;          ///< Otherwise its standard output is discarded.
};

struct ChildProcess {
    pid_t pid = -1;
    Descriptor ended = {};  ///< A pidfd, which becomes readable when the process ends.
    Descriptor output = {}; ///< Its standard output, non-blocking.
    Descriptor words = {};  ///< Its standard error, non-blocking.
};

/// The child has neither a terminal nor any input. It ends with the calling thread, however that ends. The caller has
/// to wait for it.
Result<ChildProcess> startChild(ChildCommand command);

} // namespace models::network
