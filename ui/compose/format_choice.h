#pragma once
// Chooses how a draft's key or value is written: as text or bytes, or with a version of a subject and its message type.

#include "ui/compose/open_draft.h"

#include <QWidget>

namespace models::sending {
struct LoadedSchema;
}

namespace ui::compose {

class Composer;
class LabeledChoice;

class FormatChoice : public QWidget {
    Q_OBJECT
public:
    FormatChoice(Composer* composer, bool ofKey, QWidget* parent);

private:
    struct Entry {
        QString title;
        PartFormat format = PartFormat::Schema;
        QString subject = {};
        int version = -1; ///< -1 is the latest.
    };
    void refresh();
    [[nodiscard]] const models::sending::LoadedSchema* loadedSchema() const;
    /// Adds the versions of the chosen subject, and returns the index of the chosen one.
    qsizetype addVersions();
    void addOtherSubjects();
    void choose(const Entry& entry);

    Composer* m_composer;
    bool m_ofKey;
    LabeledChoice* m_format;
    LabeledChoice* m_message;
    QList<Entry> m_entries; ///< One for each choice of m_format.
};

} // namespace ui::compose
