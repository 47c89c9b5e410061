/** The common words of Chinese, Japanese and Korean diagrams. To add one, add it beside its English word. */

const VERBS: Readonly<Record<string, string>> = {
  create: '创建 創建 新建 建立 生成 提交 新增 作成 생성 제출 追加 추가',
  apply: '部署 適用 デプロイ 적용 배포',
  update: '改为 改成 设为 调整 更新 修改 变更 變更 变化 変更 变动 设置 設定 업데이트 갱신 변경 수정 설정',
  store: '保存 存储 存儲 儲存 存入 写入 寫入 持久化 记录 記録 永続化 書き込 書込 格納 登録 저장 기록 쓰기',
  report: '上报 上報 汇报 报告 報告 回报 同步 标记 マーク 보고 표시 동기화',
  scale: '扩缩容 伸缩 スケール 스케일',
  'scale up': '扩容 擴容 スケールアウト スケールアップ 확장',
  'scale down': '缩容 縮容 スケールイン スケールダウン 축소',
  'rolling update': '滚动更新 滾動更新 升级 ローリングアップデート 롤링',
  rollback: '回滚 回滾 ロールバック 롤백',
  delete: '删除 刪除 移除 清理 销毁 削除 삭제 제거',
  evict: '驱逐 驅逐 退避 축출',
  bind: '绑定 綁定 调度 調度 分配 バインド 割り当て 割当 スケジュール スケジューリング 바인딩 할당 스케줄링 스케줄 배정',
  watch: '监听 監聽 监视 監視 监测 监控 订阅 ウォッチ 감시 구독',
  detect: '发现 發現 检测 感知 検知 検出 감지 발견',
  notify: '通知 推送 下发 触发 알림 통지 알려',
  get: '获取 獲取 查询 查詢 读取 讀取 取得 読み取 조회 읽기 가져오',
  pull: '拉取 下载 プル ダウンロード 다운로드',
  start: '启动 啟動 起動 開始 시작 기동',
  run: '运行 運行 実行 실행',
  restart: '重启 重啟 再起動 재시작',
  terminate: '終了 종료 停止 终止 終止 杀死 중지 정지',
  exit: '退出 崩溃 クラッシュ 크래시',
  not: '不 没 沒 未 ない ません 않 못 없',
  rejected: '拒绝 拒絕 失败 失敗 拒否 거부 실패',
};

const OTHER_WORDS: Readonly<Record<string, string>> = {
  done: '成功 完成 完了 성공 완료',
  returns: '返回 响应 确认 応答 レスポンス 返却 응답 반환',
  request: '请求 請求 リクエスト 要求 요청',
  pod: 'ポッド 파드 容器组',
  deployment: 'デプロイメント 디플로이먼트',
  replicaset: '副本集 レプリカセット 레플리카셋',
  replicas: '副本 レプリカ 레플리카',
  container: '容器 コンテナ 컨테이너',
  image: '镜像 鏡像 イメージ 이미지',
  node: '节点 節點 ノード 노드',
  status: '状态 狀態 状態 ステータス 상태',
  event: '事件 イベント 이벤트',
  running: '运行中 実行中',
  ready: '就绪 就緒 準備完了',
  pending: '待调度 未调度 未調度 未绑定 未割り当て 미할당',
  new: '新しい 新規 新 새로운 새',
  old: '旧 舊 古い 이전',
  all: '所有 全部 すべて 全て 모든 모두',
  'at least': '至少 最少 少なくとも 최소 적어도',
  'or more': '以上 이상',
  'up to': '最多 至多 最大 최대',
  forcibly: '强制 強制 강제로 강제',
  each: '每个 每個 各 각',
  user: '用户 用戶 使用者 ユーザー ユーザ 사용자',
  server: '服务器 伺服器 サーバー サーバ 서버',
  scheduler: '调度器 調度器 スケジューラー スケジューラ 스케줄러',
  controller: '控制器 コントローラー コントローラ 컨트롤러',
  manager: '管理器 マネージャー マネージャ 매니저',
  'garbage collector': '垃圾回收器 垃圾收集器 ガベージコレクター ガベージコレクタ 컬렉터',
  '1': '一个 一個',
  '2': '两个 兩個',
  '3': '三个 三個',
  runtime: '运行时 運行時 ランタイム 런타임',
};

const ENGLISH = new Map(
  Object.entries({ ...VERBS, ...OTHER_WORDS }).flatMap(([english, words]) =>
    words.split(' ').map((word) => [word, english] as const),
  ),
);

const LETTER = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}ー]`;
const HAS_LETTER = new RegExp(LETTER, 'u');
/** The longest known word, any other letter, or the text between such letters. */
const TOKEN = new RegExp(
  [...[...ENGLISH.keys()].sort((one, other) => other.length - one.length), LETTER, `(?:(?!${LETTER}).)+`].join('|'),
  'gu',
);
const PARTICLE = /^[的了个個をがのにはへつ을를이가은는에의개]$/u;
const CONJUNCTION = /、|。|并且|并|並|然后|および|して(?!い)|하고|그리고|및/gu;
/** In Japanese and Korean, the verb ends its clause. */
const IS_VERB_LAST = /[\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;

/** The label with English words, in English order. Any other label is returned as it is. */
export function inEnglish(text: string): string {
  if (!HAS_LETTER.test(text)) return text;
  return text
    .normalize('NFKC')
    .replace(CONJUNCTION, ',')
    .replace(/(?<=\d) ?[つ個개]/gu, ' times ')
    .replace(/[^,;:()[\]]+/gu, translateClause);
}

/** The main verb comes first. Unknown letters become one unknown word at the end, so a clause without a verb is unread. */
function translateClause(clause: string): string {
  const tokens = (clause.match(TOKEN) ?? []).filter((token) => !PARTICLE.test(token));
  const known = tokens.map((token) => ENGLISH.get(token) ?? token).filter((word) => !HAS_LETTER.test(word));
  const verbs = known.filter((word) => Object.hasOwn(VERBS, word));
  const words = [
    ...(IS_VERB_LAST.test(clause) ? verbs.toReversed() : verbs),
    ...known.filter((word) => !verbs.includes(word)),
  ];
  return [...words, ...(known.length < tokens.length ? ['untranslated'] : [])].join(' ').replace(/ +/g, ' ');
}
