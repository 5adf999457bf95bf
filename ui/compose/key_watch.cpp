#include "ui/compose/key_watch.h"

#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "ui/compose/composer.h"

#include <QDateTime>
#include <QTimer>

namespace ui::compose {

using models::compose::KeyPast;

namespace {

constexpr int kKeyPauseMs = 200; ///< It follows the Composer's own pause after typing.
constexpr int kCountIntervalMs = 250;
constexpr std::chrono::seconds kGlanceTime{5};
constexpr qint64 kGlanceBytes = 32 << 20;

} // namespace

KeyWatch::KeyWatch(Composer* composer, models::changes::ChangeService* changes, QObject* parent)
    : QObject(parent)
    , m_composer(composer)
    , m_changes(changes)
    , m_pause(new QTimer(this))
    , m_counter(new QTimer(this)) {
    m_pause->setSingleShot(true);
    m_pause->callOnTimeout(this, [this] { read(); });
    m_counter->callOnTimeout(this, [this] {
        m_past.valueCount = m_progress->values;
        announce();
    });
    connect(composer, &Composer::changed, this, [this] { follow(); });
}

KeyWatch::~KeyWatch() {
    forget();
}

void KeyWatch::setActive(bool isActive) {
    m_isActive = isActive;
    if (isActive)
        reload();
    else
        forget();
}

void KeyWatch::reload() {
    forget();
    follow();
}

void KeyWatch::lookFurther() {
    reload();
    m_looksFurther = true;
}

bool KeyWatch::canLookFurther() const {
    return past().state == KeyPast::State::Read && !past().isComplete() && !m_looksFurther;
}

bool KeyWatch::skipsKey() const {
    // A generated key matters only where it could replace a real one.
    const auto destination = m_composer->destination();
    return m_composer->next().isKeyGenerated && destination && !destination->profile.mayBeCompacted();
}

std::optional<KeyWatch::Question> KeyWatch::question() const {
    const auto& next = m_composer->next();
    if (!m_isActive || !next.hasKey() || skipsKey() || m_changes->refusal())
        return std::nullopt;
    const auto& draft = m_composer->draft();
    return Question{draft.topic, next.key, draft.key.format == PartFormat::Schema};
}

const KeyPast& KeyWatch::past() const {
    static const KeyPast unread;
    return m_asked && m_asked == question() ? m_past : unread;
}

void KeyWatch::follow() {
    const auto wanted = question();
    // A key that is taken from a half-written value soon comes back, so its finished answer is kept meanwhile.
    const bool keepsAnswer = wanted == m_asked || (!wanted && m_past.state == KeyPast::State::Read);
    if (!keepsAnswer) {
        forget();
        m_asked = wanted;
        if (wanted) {
            m_past.state = KeyPast::State::Reading;
            m_pause->start(kKeyPauseMs);
        }
    }
    announce();
}

void KeyWatch::forget() {
    if (const auto running = std::exchange(m_progress, nullptr))
        running->isCancelled = true;
    m_pause->stop();
    m_counter->stop();
    m_asked.reset();
    m_past = {};
    m_looksFurther = false;
}

void KeyWatch::read() {
    const auto progress = m_progress = std::make_shared<Progress>();
    models::sending::HistoryOptions options{
        .encodesKey = m_asked->encodesKey,
        .bounds = {.isCancelled = [progress] { return progress->isCancelled.load(); }},
        .foundValue = [progress] { ++progress->values; }};
    if (!m_looksFurther) {
        options.bounds.time = kGlanceTime;
        options.bounds.readBytes = kGlanceBytes;
    }
    m_readMs = QDateTime::currentMSecsSinceEpoch();
    m_counter->start(kCountIntervalMs);
    const auto work = [context = m_changes->queryContext(), asked = *m_asked, options] {
        return models::compose::readKeyPast(context, asked.topic, asked.key, options);
    };
    const auto take = [this, progress](const KeyPast& found) {
        if (progress != m_progress)
            return;
        m_progress.reset();
        m_counter->stop();
        m_past = found;
        announce();
    };
    models::task::run(this, work, take, models::task::Lane::Blocking);
}

void KeyWatch::announce() {
    const auto destination = m_composer->destination();
    m_route = destination ? models::compose::routeOf(m_composer->draft(), *destination, m_composer->next(), past())
                          : models::compose::Route{.headline = tr("Not known yet")};
    emit changed();
}

} // namespace ui::compose
