#pragma once
// The page Copy: messages of any cluster go to this one. It also replays within a cluster, and sends selected
// messages.

#include "models/replay/edits.h"
#include "ui/replay/copy_form.h"
#include "ui/replay/replay_page.h"
#include "ui/shell/saved_places.h"

class QCheckBox;

namespace ui::sending {
class ClusterBox;
class EditsPanel;
class PartitionerField;
class TargetTopicField;
} // namespace ui::sending

namespace ui::replay {

class CopySource;
class MaskingSection;
class MessagesSection;
class SchemasSection;

class CopyPage : public ReplayPage, public shell::SavesPlace {
    Q_OBJECT
public:
    CopyPage(shell::PageContext& context, const sending::ReplayTools& tools, const QString& cluster,
             QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString tabTitle() const override;
    [[nodiscard]] shell::Location placeToSave() const override;
    void openSaved(const shell::Location& place) override;

protected:
    [[nodiscard]] std::expected<models::replay::SendMessages, QString> change() const override;
    QString followClusters() override;
    void showPlanned(const QList<models::replay::Prepared>& parts) override;

private:
    void makeTargetSection();
    void makeOptionSections();
    void showOptionSections();
    [[nodiscard]] CopyForm form() const;
    void load(const CopyForm& form, const QList<models::replay::Edit>& edits);
    void edited();
    /// The form for a tab's state.
    [[nodiscard]] QJsonObject saved() const;
    void moveTo(const QString& target);
    void loadFields();
    void showMessages();
    /// The messages and what is done to them, without the target.
    [[nodiscard]] std::expected<models::replay::Order, QString> sourceOrder(const QString& topic) const;
    /// The same without the edits.
    [[nodiscard]] std::expected<models::replay::Order, QString> readingOrder(const QString& topic) const;

    CopySource* m_source;
    sending::ClusterBox* m_targetBox = nullptr;
    sending::TargetTopicField* m_topic = nullptr;
    QCheckBox* m_keepTimestamps = nullptr;
    QCheckBox* m_keepHeaders = nullptr;
    MessagesSection* m_messages;
    QVBoxLayout* m_messagesSection;
    QList<models::replay::Range> m_planned; ///< The first topic's messages, if the last plan has decided them.
    sending::EditsPanel* m_edits;
    SchemasSection* m_schemas = nullptr;
    sending::PartitionerField* m_partitioner = nullptr;
    MaskingSection* m_masking = nullptr;
    QList<QVBoxLayout*> m_optionSections; ///< Those of the three above.
    QVBoxLayout* m_optionsFold = nullptr; ///< It stands in for them while messages stay in their cluster.
    bool m_wantsOptions = false;          ///< The user has unfolded them, or the form came with one of them set.
    QString m_fieldsOf;                   ///< The cluster and topic whose fields are offered.
    bool m_loading = false;
};

} // namespace ui::replay
