#include "ui/sending/form_parts.h"

#include "ui/theme/icons.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/number_box.h"
#include "ui/widgets/pill.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QCompleter>
#include <QLineEdit>
#include <QPainter>
#include <QStringListModel>

namespace ui::sending {

using namespace Qt::StringLiterals;
using models::client::Partitioner;

namespace {

constexpr int kRateMax = 10'000'000;
constexpr int kBoxCharacters = 14;

class IconMark : public QWidget {
public:
    IconMark(QString icon, theme::Ink ink, QWidget* parent)
        : QWidget(parent)
        , m_icon(std::move(icon))
        , m_ink(ink) {
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    }
    [[nodiscard]] QSize sizeHint() const override {
        return {theme::kPad, std::max(theme::kPad, fontMetrics().height())};
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        theme::drawIcon(&painter, {0, (height() - theme::kPad) / 2, theme::kPad, theme::kPad}, m_icon,
                        theme::of(this).colour(m_ink));
    }

private:
    QString m_icon;
    theme::Ink m_ink;
};

QString partitionerTitle(Partitioner partitioner) {
    if (partitioner == Partitioner::KafkaJs)
        return u"KafkaJS (LegacyPartitioner)"_s;
    return u"%1 (%2)"_s.arg(models::client::nameOf(partitioner), partitioner == Partitioner::Murmur2 ? u"Java"_s
                                                                 : partitioner == Partitioner::Crc32 ? u"librdkafka"_s
                                                                                                     : u"Sarama"_s);
}

} // namespace

widgets::PlainLabel* wrappedLabel(const QString& text, QWidget* parent, theme::Face face, theme::Ink ink) {
    auto* label = new widgets::PlainLabel(text, parent, face, ink);
    label->setWordWrap(true);
    return label;
}

QWidget* iconMark(const QString& icon, theme::Ink ink, QWidget* parent) {
    return new IconMark(icon, ink, parent);
}

QHBoxLayout* controlRow() {
    auto* row = new QHBoxLayout;
    row->setContentsMargins({});
    row->setSpacing(theme::kGap);
    return row;
}

void tabBefore(const QWidget* row, QWidget* next) {
    for (auto* control : row->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        if (control->focusPolicy() == Qt::NoFocus)
            continue;
        QWidget::setTabOrder(next, control);
        QWidget::setTabOrder(control, next);
    }
}

void offerNames(QLineEdit* field, const QStringList& names) {
    if (field->completer() == nullptr) {
        auto* completer = new QCompleter(new QStringListModel(field), field);
        completer->setFilterMode(Qt::MatchContains);
        completer->setCaseSensitivity(Qt::CaseInsensitive);
        field->setCompleter(completer);
    }
    if (auto* model = static_cast<QStringListModel*>(field->completer()->model()); model->stringList() != names)
        model->setStringList(names);
}

QSpinBox* rateField(QWidget* parent) {
    auto* rate = new widgets::NumberBox(parent);
    rate->setRange(0, kRateMax);
    rate->setSpecialValueText(PartitionerField::tr("No rate limit"));
    rate->setAccessibleName(PartitionerField::tr("Messages per second"));
    rate->setToolTip(PartitionerField::tr("You can change the limit while messages are being sent."));
    rate->setSuffix(PartitionerField::tr("/s"));
    return rate;
}

void limitWidth(QComboBox* box) {
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setMinimumContentsLength(kBoxCharacters);
}

ClusterBox::ClusterBox(const QString& name, QWidget* parent)
    : QComboBox(parent) {
    setAccessibleName(name);
    limitWidth(this);
}

void ClusterBox::setClusters(const QList<ClusterChoice>& clusters, const QString& current) {
    if (clusters != m_clusters) {
        m_clusters = clusters;
        clear();
        for (const auto& cluster : clusters)
            addItem(theme::clusterIcon(cluster.key), cluster.name, cluster.key);
    }
    if (currentData().toString() != current)
        setCurrentIndex(findData(current));
}

TargetTopicField::TargetTopicField(QWidget* parent)
    : QWidget(parent)
    , m_topic(new QLineEdit(this))
    , m_sameNames(
          new widgets::PlainLabel(tr("Topics with the same names"), this, theme::Face::Text, theme::Ink::Secondary))
    , m_pill(new widgets::PillLabel(tr("New topic"), theme::Tone::Info, this))
    , m_create(new QCheckBox(tr("Create topic"), this)) {
    m_topic->setAccessibleName(tr("To topic"));
    m_topic->setPlaceholderText(tr("Topic"));
    m_create->setToolTip(tr("The topic does not exist. Create it before the messages are sent."));
    widgets::setMono(m_topic);
    auto* row = controlRow();
    setLayout(row);
    row->addWidget(m_topic, 1);
    for (QWidget* each : std::initializer_list<QWidget*>{m_sameNames, m_pill, m_create}) {
        row->addWidget(each);
        each->hide();
    }
    row->addStretch(0);
    setFocusProxy(m_topic);
    connect(m_topic, &QLineEdit::textChanged, this, [this] {
        const QSignalBlocker once(m_create);
        m_create->setChecked(false); // It was asked for another name.
        emit edited();
    });
    connect(m_create, &QCheckBox::toggled, this, &TargetTopicField::edited);
}

QString TargetTopicField::topic() const {
    return m_topic->text().trimmed();
}

void TargetTopicField::setTopic(const QString& topic) {
    m_topic->setText(topic);
}

void TargetTopicField::follow(const models::session::ClusterSession& target, const QStringList& several) {
    const auto topics = target.topics().data;
    if (topics && (!m_offered || m_offered->rowOfName != topics->rowOfName))
        offerNames(m_topic, topics->names(false));
    m_offered = topics;
    m_local = target.config().local;
    m_missing =
        topics && std::ranges::any_of(several.isEmpty() ? QStringList(topic()) : several, [&](const QString& name) {
            return !name.isEmpty() && topics->find(name) == nullptr;
        });
    m_topic->setVisible(several.isEmpty());
    m_sameNames->setVisible(!several.isEmpty());
    m_pill->setVisible(m_missing && m_local);
    m_create->setVisible(m_missing && !m_local);
}

bool TargetTopicField::createsTopic() const {
    return m_missing && (m_local || m_create->isChecked());
}

bool TargetTopicField::isCreationAsked() const {
    return m_create->isChecked();
}

void TargetTopicField::setCreationAsked(bool asked) {
    m_create->setChecked(asked);
}

PartitionerField::PartitionerField(QWidget* parent)
    : QWidget(parent)
    , m_box(new QComboBox(this))
    , m_detected(new widgets::DoubtedLabel(this, theme::Face::Text, theme::Ink::Secondary)) {
    m_box->setAccessibleName(tr("Partitioner"));
    m_box->addItem(tr("Detect from keys"), QString());
    for (const auto partitioner : models::client::kPartitioners)
        m_box->addItem(partitionerTitle(partitioner), models::client::toId(partitioner));
    m_box->addItem(tr("Keep partitions"), u"keep"_s);
    auto* row = controlRow();
    setLayout(row);
    row->addWidget(m_box);
    row->addWidget(m_detected->shrinkable(), 1);
    showPlanned({});
    connect(m_box, &QComboBox::currentIndexChanged, this, &PartitionerField::edited);
}

QString PartitionerField::choice() const {
    return m_box->currentData().toString();
}

void PartitionerField::setChoice(const QString& choice) {
    m_box->setCurrentIndex(std::max(0, m_box->findData(choice)));
}

void PartitionerField::load(const models::replay::Order& order) {
    if (order.placement == models::replay::Placement::Keep)
        setChoice(u"keep"_s);
    else
        setChoice(order.options.partitioner ? models::client::toId(*order.options.partitioner) : QString());
}

void PartitionerField::applyTo(models::replay::Order& order) const {
    order.options.partitioner = models::client::partitionerFromId(choice());
    order.placement = choice() == u"keep" ? models::replay::Placement::Keep : models::replay::Placement::ByKey;
}

void PartitionerField::showPlanned(const QList<models::replay::Prepared>& parts) {
    const auto detection =
        parts.size() == 1 ? parts.first().partitioner.detection : models::sending::PartitionerDetection();
    if (detection.partitionCount < 2)
        return m_detected->set({});
    m_detected->set(detection.partitioner ? tr("Detected %1").arg(models::client::nameOf(*detection.partitioner))
                                          : tr("Not detected"),
                    models::sending::describe(detection));
}

} // namespace ui::sending
