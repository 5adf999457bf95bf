#pragma once
// Makes asKeyValueRange() of a constant map refer to that map. Since GCC 14, C++23 also deduces from inherited
// constructors, so Qt 6.4 would copy the whole map, and references to its items would dangle after the loop.
// The precompiled headers and error.h include this file, because all files of a program must agree on the type.

#include <QtCore/qiterator.h>

namespace QtPrivate {

template <typename Map>
QKeyValueRange(const Map&) -> QKeyValueRange<const Map&>;

} // namespace QtPrivate
