#pragma once
// How the lab's pages name and color faults, findings and clients.

#include "models/lab/lab_values.h"
#include "ui/shell/location.h"
#include "ui/theme/theme.h"

#include <QCoreApplication>

namespace ui::lab {

struct Wording {
    Q_DECLARE_TR_FUNCTIONS(ui::lab::Wording)
public:
    /// Red for what stops a broker or a link, and amber for the rest.
    static theme::Tone toneOf(const models::lab::Fault& fault);
    /// Two or three words for the map: "Responses lost".
    static QString labelOf(const models::lab::Fault& fault);

    static theme::Tone toneOf(models::lab::Finding::Level level);
    static QString nameOf(models::lab::Finding::Level level);
    static QString iconOf(models::lab::Finding::Level level);
    /// Whether the finding is an error or a warning.
    static bool isProblem(const models::lab::Finding& finding);
    /// "1 error, 2 warnings, 8 rules passed"
    static QString summaryOf(const QList<models::lab::Finding>& findings);
    /// What the check-up may have missed. It is empty if it missed nothing.
    static QString gapsOf(const models::lab::Checkup& checkup);
    /// "Brokers 2, 3 did not answer", or nothing.
    static QString unheard(const QList<int>& brokers);

    /// "librdkafka 2.16.0, python, process 48113"
    static QString describe(const models::lab::Client& client);
    static QString brokerList(const QList<int>& ids, const QString& separator = QStringLiteral(", "));
};

/// The page Messages with exactly these messages. `place` must name a topic.
shell::Location messagesAt(const QString& cluster, const models::lab::MessagePlace& place);

} // namespace ui::lab
