#pragma once
// The one word for how a group is doing. Lists, pages, commands and metrics all take it from here.

#include <QString>

namespace models::session {
class ClusterSession;
struct Group;
} // namespace models::session

namespace models::problems {
struct Problem;
}

namespace models::diagnosis {

struct Diagnosis;

struct GroupStatus {
    /// In order of severity.
    enum class Level { Fine, Unknown, Warning, Error };

    QString name = QStringLiteral("unknown"); ///< The word for programs, such as "stalled" or "keeping-up".
    QString label = {};                       ///< The same for a badge or a cell. It is translated.
    Level level = Level::Unknown;
    bool isMuted = false;
    bool operator==(const GroupStatus&) const = default;

    [[nodiscard]] bool isAlarming() const { return level >= Level::Warning; }
    /// "ok", "warning", "error" or "off", as StateRole has it. A muted problem is "off".
    [[nodiscard]] QString state() const;
};

/// The group's open problem with its progress, or null. With a topic, only one that concerns that topic.
const problems::Problem* problemOf(const session::ClusterSession& session, const QString& group,
                                   const QString& topic = {});

/// The label of the group's open problem, or else the word of its diagnosis. `problem` may be null.
GroupStatus statusOf(const session::Group& group, const Diagnosis& diagnosis, const problems::Problem* problem);
/// The same from the session's records and its summary of the group. With a topic, it is about that topic alone.
GroupStatus statusOf(session::ClusterSession& session, const session::Group& group, const QString& topic = {});

} // namespace models::diagnosis
