/** The script of axe, with two slow polyfills replaced. Its rules are unchanged. */
import { readFileSync } from 'node:fs'
import { minifySync } from 'vite'

const replacements: [pattern: RegExp, code: string][] = [
  // Each colour keeps its private fields in seven weak collections, which makes every garbage collection slow.
  [/_classPrivateMethodInitSpec\(this, _Class3_brand\);/g, ''],
  [/_assertClassBrand\(_Class3_brand, this, (\w+)\)/g, '$1'],
  [/_classPrivateFieldInitSpec\(this, (_(?:r|g|b|red|green|blue)), void 0\)/g, 'this.$1 = void 0'],
  [/_classPrivateFieldGet\((_(?:r|g|b|red|green|blue)), this\)/g, 'this.$1'],
  [/_classPrivateFieldSet\((_(?:r|g|b|red|green|blue)), this, /g, '(this.$1 = '],
  // Its memoisation searches an array, so it takes quadratic time. Like the original, this uses the declared parameters as the key.
  [
    /var memoized = \(0, import_memoizee\['default'\]\)\(fn\);/g,
    `var root = {};
    var memoized = function () {
      var entry = root;
      for (var n = 0; n < fn.length; n++) {
        var next = entry.next || (entry.next = new Map());
        if (!(entry = next.get(arguments[n]))) next.set(arguments[n], (entry = {}));
      }
      return 'value' in entry ? entry.value : (entry.value = fn.apply(this, arguments));
    };
    memoized.clear = function () { root = {} };`,
  ],
]

const patched = replacements.reduce(
  (source, [pattern, code]) => {
    if (source.search(pattern) < 0) throw new Error(`axe-core has changed: adapt or remove ${pattern.source} in web/e2e/axe/source.ts`)
    return source.replaceAll(pattern, code)
  },
  readFileSync(new URL(import.meta.resolve('axe-core/axe.js')), 'utf8'),
)

export const axeSource: string = minifySync('axe.js', patched, { compress: false }).code
