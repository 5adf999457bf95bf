#pragma once
// Writes Terraform's language as `terraform fmt` would, and has what the writers for the four providers share.

#include "models/state/export_notes.h"
#include "models/state/terraform_export.h"

#include <QSet>

namespace models::state::terraform {

/// A string literal in which nothing is interpolated.
QString quoted(const QString& text);
/// A string such as "${var.a}/${var.b}/REST".
QString pathOf(const QStringList& variables, const QString& rest = {});
QString number(double value);

/// Values are expressions. Attributes come first, then maps and nested blocks.
class Block {
public:
    explicit Block(QString head)
        : m_head(std::move(head)) {}
    Block& set(const QString& name, const QString& expression);
    Block& setText(const QString& name, const QString& text) { return set(name, quoted(text)); }
    Block& setMap(const QString& name, const QMap<QString, QString>& expressions);
    Block& add(const Block& nested);
    void rename(const QString& head) { m_head = head; }
    [[nodiscard]] bool isEmpty() const { return m_attributes.isEmpty() && m_paragraphs.isEmpty(); }
    [[nodiscard]] const QString& head() const { return m_head; }
    [[nodiscard]] QStringList lines() const;

private:
    QString m_head;
    QList<std::pair<QString, QString>> m_attributes;
    QList<QStringList> m_paragraphs;
};

class Writer {
    Q_DECLARE_TR_FUNCTIONS(StateExport)
public:
    Writer(const ClusterState& exported, const TerraformTarget& destination)
        : state(exported)
        , target(destination) {}

    /// `provider` is a block named after the provider, such as "aiven", with its settings.
    void setProvider(const QString& source, const Block& provider);
    /// Write-only arguments need a newer Terraform than import blocks do.
    void needWriteOnlyArguments() { m_version = QStringLiteral("1.11"); }
    /// Declares a variable, and returns the expression for it. Without a value, Terraform asks for one.
    QString variable(const QString& name, const QString& value = {});
    QString secretVariable(const QString& name);

    enum class Protection { None, PreventDestroy };
    /// `body` is a block named after the resource's type. `importId` is an expression; without one, nothing is
    /// imported. Returns the resource's address.
    QString addResource(const QString& name, Block body, const QString& importId,
                        Protection protection = Protection::None);
    /// The import ID of something that only the provider's API identifies. If `id` is unknown, this returns an empty
    /// text and says so in the notes.
    QString opaqueId(const QStringList& variables, const QString& id, const QString& name);

    /// The topics whose settings are known. The others go into the notes.
    QMap<QString, Topic> topics();
    /// The ACLs of Aiven and OVHcloud that the state covers.
    [[nodiscard]] QList<std::pair<providers::SimpleAcl, QString>> simpleAcls() const;
    /// The other ACLs, with their IDs if those are known.
    [[nodiscard]] QMap<client::AclRule, QString> nativeAcls() const;
    /// The users of Aiven and OVHcloud, or the SCRAM users, with their IDs if those are known.
    QMap<QString, QString> users();
    /// A connector's settings as expressions. Those with a secret become variables.
    QMap<QString, QString> connectorSettings(const QString& name, const Connector& connector);
    /// Says in the notes what a resource with only the latest version leaves out. Null if there is no version.
    const registry::SchemaDraft* latestSchema(const QString& name, const Subject& subject);
    void leaveOutAcl(const client::AclRule& rule);
    void leaveOutQuota(const client::Quota& quota, const QString& limit = {});
    void leaveOutSetting(const QString& topic, const QString& setting, const QString& value);
    void leaveOutSchemas();
    void leaveOutConnectors();

    Exported finish();

    const ClusterState& state;
    const TerraformTarget& target;
    ExportNotes notes;

private:
    QString uniqueLabel(const QString& kind, const QString& name);

    QString m_version = QStringLiteral("1.6");
    QString m_source;
    Block m_provider{QString()};
    QList<Block> m_variables;
    QList<Block> m_resources;
    QSet<QString> m_labels;
};

/// "shop_read_topic_orders"
QString aclLabel(const client::AclRule& rule);
/// Whether the resource type and the operation are among those that all providers know: Kafka 2.0's, without tokens.
bool isCommonAcl(const client::AclRule& rule);
bool isPrefixed(const client::AclRule& rule);
bool isAllowed(const client::AclRule& rule);

void writeForKafka(Writer& writer);
void writeForConfluent(Writer& writer);
void writeForAiven(Writer& writer);
void writeForOvh(Writer& writer);

} // namespace models::state::terraform
