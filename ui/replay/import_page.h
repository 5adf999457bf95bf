#pragma once
// The page Import: the messages of a file go to a topic of this cluster, as they are or encoded with a subject.

#include "ui/replay/replay_page.h"

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace ui::widgets {
class ChoiceBox;
}

namespace ui::sending {
class PartitionerField;
class TargetTopicField;
} // namespace ui::sending

namespace ui::replay {

class FilePreview;

class ImportPage : public ReplayPage {
    Q_OBJECT
public:
    ImportPage(shell::PageContext& context, const sending::ReplayTools& tools, const QString& cluster,
               QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString tabTitle() const override;

protected:
    [[nodiscard]] std::expected<models::replay::SendMessages, QString> change() const override;
    QString followClusters() override;
    void showPlanned(const QList<models::replay::Prepared>& parts) override;

private:
    /// How the values, or the keys, are encoded.
    struct Encoding {
        widgets::ChoiceBox* subject = nullptr;
        QSpinBox* version = nullptr;
        QLineEdit* message = nullptr;
    };
    void makeFileSection();
    void makeOptionSections();
    void showOptionSections(bool shown);
    Encoding addEncoding(QVBoxLayout* section, bool ofKey);
    [[nodiscard]] static std::optional<models::sending::SchemaChoice> choiceOf(const Encoding& encoding);
    /// The choice as the tab keeps it.
    [[nodiscard]] static QVariantMap stateOf(const Encoding& encoding);
    static void showEncoding(const Encoding& encoding, QStringList subjects, const QVariantMap& state);
    [[nodiscard]] models::formats::ImportOptions reading() const;
    void loadSubjects();
    void edited();

    QLineEdit* m_file = nullptr;
    QComboBox* m_readAs = nullptr;
    QComboBox* m_textEncoding = nullptr;
    QLineEdit* m_keyField = nullptr;
    FilePreview* m_preview = nullptr;
    sending::TargetTopicField* m_topic;
    QSpinBox* m_rate;
    Encoding m_value, m_key;
    widgets::PlainLabel* m_encodingNote = nullptr;
    QCheckBox* m_keepIds = nullptr;
    sending::PartitionerField* m_partitioner = nullptr;
    QList<QVBoxLayout*> m_optionSections; ///< Schemas and Partitioner.
    QVBoxLayout* m_optionsFold = nullptr; ///< It stands in for them until they are wanted.
    QString m_subjectsWanted;             ///< The topic and the registry whose subjects were asked for last.
    QString m_subjectsShown;              ///< The same for those that are shown. There is no plan while the two differ.
    QVariantMap m_restored;               ///< The encoding of a restored tab, until the subjects are there.
    bool m_opened = false;
    bool m_loading = false;
};

} // namespace ui::replay
