#pragma once
// A cluster's alert monitor, with its lag rules looked up by group. Interface thread.

#include "models/alerts/monitor.h"

namespace models::groups {

using LagRule = alerts::Rule;
using LagAlert = alerts::Alert;

class AlertService : public alerts::Monitor {
public:
    using Monitor::Monitor;

    /// Null = this group has no alert.
    [[nodiscard]] const LagAlert* find(const QString& group) const {
        const auto it = rules().constFind(LagRule{group}.id());
        return it == rules().cend() ? nullptr : &it->alert;
    }
};

} // namespace models::groups
