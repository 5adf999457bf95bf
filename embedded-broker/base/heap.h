#pragma once
// The heap is mimalloc's in samsa-broker, and the C library's in every other program.

namespace broker {

/// Gives free memory back to the system. Takes milliseconds: for when a load is over.
void releaseFreeMemory();

} // namespace broker
