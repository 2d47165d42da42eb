/**
 * Only the language polyfills that the oldest supported browsers need. `npm run check` reports missing ones. Every app imports this file
 * first; the phone app does so only if it needs them, and tests for the newest one (mobile/main.tsx).
 */
import 'core-js/modules/es.array.at'
import 'core-js/modules/es.array.find-last'
import 'core-js/modules/es.array.to-reversed'
import 'core-js/modules/es.array.to-sorted'
import 'core-js/modules/es.array.to-spliced'
import 'core-js/modules/es.array.with'
import 'core-js/modules/es.map.group-by'
import 'core-js/modules/es.object.has-own'
