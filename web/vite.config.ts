/**
 * Builds the three apps, the front page, the verification page, the station terminal and the exhibition from shared code. The server serves
 * the output as static files, with no external resources.
 */
import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig, parseSync, type Plugin, type ResolveModulePreloadDependenciesFn, type Rolldown } from 'vite'
import { buildTargets, minBrowserNames } from './browsers.ts'
import { serviceWorkers } from './serviceWorkers.ts'
import { tokensCss } from './shared/tokens.ts'

const resolvePath = (path: string) => fileURLToPath(new URL(path, import.meta.url))

/** `import '…/tokens.css'` becomes the style sheet made from tokens.ts. */
const tokens: Plugin = {
  name: 'tokens',
  resolveId: (id) => (id.endsWith('/tokens.css') ? '\0tokens.css' : null),
  load: (id) => (id === '\0tokens.css' ? tokensCss() : null),
}

/**
 * antd's Table and Modal add styles without the nonce of `ConfigProvider`, to measure the scroll bar and to lock scrolling.
 * The content security policy would refuse them, so they get the page's nonce like antd's other styles.
 */
const styleNonce: Plugin = {
  name: 'styleNonce',
  transform: {
    filter: { id: /@rc-component[\\/]util[\\/]es[\\/]Dom[\\/]dynamicCSS\.js$/ },
    handler(code, id) {
      const statement = 'styleNode.innerHTML = css;'
      if (!code.includes(statement)) throw new Error(`${id} has changed: adapt styleNonce in web/vite.config.ts`)
      const setNonce = `styleNode.nonce ||= document.querySelector('meta[name="csp-nonce"]')?.content ?? '';`
      return { code: code.replace(statement, `${setNonce} ${statement}`), map: null }
    },
  },
}

/** The operation properties that a page needs to make a call. The rest, especially the schemas, is used only by the server. */
const clientProperties = new Set(['id', 'method', 'path', 'offline', 'stream', 'root', 'nameless', 'onlyReads', 'slow', 'sorts'])
const schemaProperties = new Set(['params', 'query', 'body', 'returns'])

/**
 * Strips the contract for the browser, so that schemas and their validation library are neither downloaded nor constructed. Operations keep
 * only what a call needs, and all declarations are marked pure.
 */
const stripContract: Plugin = {
  name: 'promises',
  apply: 'build',
  transform: {
    filter: { id: /\/contract\/([\w-]+\/)?\w+\.ts$/ },
    handler(code, id) {
      const { program, errors } = parseSync(id, code)
      if (errors[0] !== undefined) throw new Error(`${id}: ${errors[0].message}`)
      const changes: [start: number, end: number, to: string][] = []
      for (const statement of program.body) {
        const declaration = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement
        if (declaration?.type !== 'VariableDeclaration') continue
        for (const { init: whole } of declaration.declarations) {
          const init = whole?.type === 'TSAsExpression' ? whole.expression : whole
          // Include object literals, which hold fields shared by several schemas.
          if (init?.type !== 'CallExpression' && init?.type !== 'ObjectExpression') continue
          changes.push([init.start, init.start, '/* @__PURE__ */ (() => ('])
          const [declared] = init.type === 'CallExpression' ? init.arguments : []
          const callee = init.type === 'CallExpression' && init.callee.type === 'Identifier' ? init.callee : undefined
          // It only adds schemas, so its argument can stand for its result.
          if (callee?.name === 'listOperation') changes.push([callee.start, callee.end, ''])
          if ((callee?.name === 'operation' || callee?.name === 'listOperation') && declared?.type === 'ObjectExpression')
            for (const part of declared.properties) {
              // A spread from another operation has already been stripped there.
              if (part.type !== 'Property') continue
              const propertyName = part.key.type === 'Identifier' ? part.key.name : ''
              if (!clientProperties.has(propertyName)) changes.push([part.start, part.end, '...{}'])
            }
          // Also strip schemas from objects that several operations spread.
          if (init.type === 'ObjectExpression')
            for (const part of init.properties)
              if (
                part.type === 'Property' &&
                part.key.type === 'Identifier' &&
                schemaProperties.has(part.key.name) &&
                part.value.type !== 'ObjectExpression'
              )
                changes.push([part.start, part.end, '...{}'])
          changes.push([init.end, init.end, '))()'])
        }
      }
      const rest = changes.reduceRight((text, [start, end, to]) => text.slice(0, start) + to + text.slice(end), code)
      return { code: rest, map: null }
    },
  },
}

/**
 * Inlines a placeholder that stays until the app starts. Users see it on a slow network, and permanently if the browser cannot parse the
 * scripts.
 */
const loadingPlaceholder: Plugin = {
  name: 'opening',
  transformIndexHtml: (html) =>
    html.replace(
      '<div id="root"></div>',
      `<div id="root"><main class="not-open-yet">
        <h1>一公里</h1>
        <p>页面加载中，请稍候。如长时间无法打开，请升级浏览器或更换设备。支持 ${minBrowserNames.join('、')} 及以上版本。</p>
        <p lang="en">Loading. If the page does not open, update your browser or use another device. Requires ${minBrowserNames.join(', ')} or later.</p>
        <p><a href="">重试 / Retry</a></p>
      </main></div>`,
    ),
}

/** Each chunk's direct imports, by file name. */
const importsOf = new Map<string, readonly string[]>()

/** Returns the chunks that a chunk imports, directly or not. It is among them only in a cycle. */
function collectImports(file: string): Set<string> {
  const reached = new Set(importsOf.get(file))
  for (const each of reached) for (const next of importsOf.get(each) ?? []) reached.add(next)
  return reached
}

const recordImports: Plugin = {
  name: 'recordImports',
  generateBundle(_options, bundle) {
    for (const part of Object.values(bundle)) if (part.type === 'chunk') importsOf.set(part.fileName, part.imports)
    // The contract's chunk leaves out its dependencies. If one of them imported it in turn, it would run before they are ready.
    for (const file of importsOf.keys().filter((name) => name.startsWith('assets/contract-')))
      if (collectImports(file).has(file))
        throw new Error(`${file} is in an import cycle: add its dependencies to firstVisitFiles in web/vite.config.ts`)
  },
}

/** Drops the files that a chunk has already loaded from the preload lists of its lazy imports. */
const resolveDependencies: ResolveModulePreloadDependenciesFn = (_file, dependencies, { hostId, hostType }) => {
  if (hostType === 'html') return dependencies
  const loaded = collectImports(hostId).add(hostId)
  return dependencies.filter((file) => !loaded.has(file))
}

/** The contract files that the phone's first page uses. Any other loads with the pages that import it. */
const firstVisitFiles = [
  'node',
  'operation',
  'vocabulary',
  'roles',
  'steps',
  'administration/setup',
  'core/(cases|procedures)',
  'directory/(agencies|holidays|members|provisions)',
  'media/news',
  'party-life/(attendance|ballots|duties|floating|meetingLabels|meetings|plans|record|study)',
  'portal/(identity|merge|notifications|packages|sync|tasks)',
]
/** The small pure modules that it uses besides. */
const firstVisitRules = [
  'rules/(dates|enteredSchedules)',
  'rules/party-life/(annualWork|dutiesSuggestion|gatheringKinds|phases)',
  'search/(normalize|text/index)',
  'procedures/engine/person',
]
const firstVisitContract = new RegExp(
  `/(contract/(${firstVisitFiles.join('|')})|${firstVisitRules.join('|')})\\.ts$`.replaceAll('/', String.raw`[\\/]`),
)

/** The rules, workflow engine, contract, calendar, passes, search and coordinates have no side effects, so a page gets only what it uses. */
const pureModules =
  /\/rules\/|\/procedures\/engine\/|\/contract\/([\w-]+\/)?\w+\.ts$|\/chinese-days\/|\/pass\/[^/]+\.ts$|(?<!portal)\/search\/[^/]+\.ts$|\/coordinateSystems\.ts$/

/** Does an app's entry import this module statically? A path through a pure module does not count, because the build may drop it. */
function isLoadedAtStart(id: string, app: string, context: Rolldown.ChunkingContext): boolean {
  const entry = resolvePath(`${app}/main.tsx`).replaceAll('\\', '/')
  const importers = new Set([id])
  for (const importer of importers)
    if (!pureModules.test(importer)) for (const next of context.getModuleInfo(importer)?.importers ?? []) importers.add(next)
  return importers.has(entry) && !pureModules.test(id)
}

/**
 * Bundles the shared code that the phone needs to start: `base` is what even the small verification page needs, and `shared` is the rest.
 * Split by the apps that use each module, it would be twenty files that compress badly.
 */
const sharedStart: Rolldown.CodeSplittingGroup = {
  tags: ['$initial'],
  includeDependenciesRecursively: false,
  name(id, context) {
    if (/[\\/]web[\\/]mobile[\\/]/.test(id) || !isLoadedAtStart(id, 'mobile', context)) return null
    return id.includes('@oxc-project') || isLoadedAtStart(id, 'verify', context) ? 'base' : 'shared'
  },
}

/** Bundles the code that the console needs to start and that no other app imports. It would otherwise be seventy small files. */
const consoleStart: Rolldown.CodeSplittingGroup = {
  tags: ['$initial'],
  includeDependenciesRecursively: false,
  name(id, context) {
    const importers = new Set([id])
    for (const importer of importers) {
      if (/[\\/]web[\\/](mobile|screen|verify|tv|exhibition|portal)[\\/]/.test(importer)) return null
      const module = context.getModuleInfo(importer)
      for (const next of [...(module?.importers ?? []), ...(module?.dynamicImporters ?? [])]) importers.add(next)
    }
    return 'console'
  },
}

/** Bundles the demo's part of the sign-in page, which the front page shares. As six small files it would cost a phone more. */
const demoSignIn: Rolldown.CodeSplittingGroup = {
  name: 'demoSignIn',
  includeDependenciesRecursively: false,
  test: /[\\/]shared[\\/]demo[\\/](DemoSignIn|OldDemoNotice|TourCards|signIn|tourStarts|translations|i18n[\\/]demo)\./,
}

/** Bundles the sign-in page's buttons for WeChat and the other providers, which would be six files. */
const externalSignIn: Rolldown.CodeSplittingGroup = {
  name: 'externalSignIn',
  includeDependenciesRecursively: false,
  test: /[\\/]administration[\\/](integrations[\\/](ExternalSignIn|authorize)|integrations|providerTerms)\.tsx?$/,
}

/** Bundles the news on the phone's home page, which would be four files. */
const homeFeed: Rolldown.CodeSplittingGroup = {
  name: 'homeFeed',
  includeDependenciesRecursively: false,
  test: /[\\/]mobile[\\/](home[\\/]HomeFeed|media[\\/]news[\\/](NewsCover|pictures|useFeed)|ui[\\/]feed[\\/]Feed)\.tsx?$/,
}

/** The intranet has a separate build, so that the extranet bundle contains none of its pages. */
const isIntranet = process.env['ZONE'] === 'intranet'

export default defineConfig({
  root: resolvePath('.'),
  base: '/',
  publicDir: resolvePath('public'),
  plugins: [react(), tokens, styleNonce, loadingPlaceholder, stripContract, recordImports, serviceWorkers],
  build: {
    outDir: resolvePath(isIntranet ? 'intranet/dist' : 'dist'),
    emptyOutDir: true,
    target: buildTargets,
    manifest: 'manifest.json',
    // The bundled libraries, for deploy/sbom.ts.
    license: { fileName: '.vite/license.json' },
    reportCompressedSize: false,
    chunkSizeWarningLimit: 2000,
    modulePreload: { polyfill: false, resolveDependencies },
    rolldownOptions: {
      input: isIntranet
        ? { intranet: resolvePath('intranet/index.html') }
        : {
            mobile: resolvePath('mobile/index.html'),
            console: resolvePath('console/index.html'),
            screen: resolvePath('screen/index.html'),
            verify: resolvePath('verify/index.html'),
            tv: resolvePath('tv/index.html'),
            exhibition: resolvePath('exhibition/index.html'),
            portal: resolvePath('portal/index.html'),
          },
      output: {
        entryFileNames: 'assets/[name]-[hash].js',
        // The phone's entry lists hundreds of file names, and hexadecimal hashes compress better.
        hashCharacters: 'hex',
        // Bundle the small contract files together, which saves a phone 17 requests. Parts that 首页 does not need load with their own
        // pages.
        codeSplitting: {
          groups: [
            { name: 'contract', test: firstVisitContract, includeDependenciesRecursively: isIntranet },
            sharedStart,
            consoleStart,
            demoSignIn,
            externalSignIn,
            homeFeed,
          ],
        },
      },
      treeshake: { moduleSideEffects: [{ test: pureModules, sideEffects: false }] },
    },
  },
})
