# Alerts for `metastore backup run`, for the rule_files of Prometheus or the spec of a PrometheusRule.
# They expect one job for the agents of each location (docs/running/backup.md). member-rules.yaml explains runbook_url.
groups:
  - name: metastore-backup
    rules:
      - alert: MetaStoreBackupMissing
        # The members tell this, so it also fires if no agent has ever run or is scraped. Agents back up no standby.
        expr: >-
          max by (namespace, job) (metastore_reported_backup_ready) == 0
          and max by (namespace, job) (metastore_standby_mode{mode="primary"}) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The continuous backup of this cluster is old or missing. No agent reports one that is up to date.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/production.md#backups"
      - alert: MetaStoreBackupHistoryUndecided
        expr: max by (namespace, job) (metastore_backup_history_undecided) == 1
        labels:
          severity: critical
        annotations:
          summary: The cluster has another history than its backup. Restore the former one, or accept the new one.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/backup.md#the-cluster-has-another-history"
      - alert: MetaStoreBackupBehind
        # An agent is also not ready while its location is damaged or cannot be read.
        expr: >-
          min by (namespace, job)
          (metastore_backup_restorable_age_seconds - 3 * metastore_backup_interval_seconds) > 60
          or max by (namespace, job) (metastore_backup_ready) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The latest changes of the cluster cannot be restored. The agent's log says why.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/backup.md#watch-it"
      - alert: MetaStoreBackupAgentGone
        # After a day, it goes on for as long as Prometheus has a target for the job. A job whose agent has never
        # responded is known by its name.
        expr: >-
          (count by (namespace, job) (count_over_time(metastore_backup_interval_seconds[1d]))
          or count by (namespace, job) (count_over_time(ALERTS{alertname="MetaStoreBackupAgentGone"}[1d]))
          and count by (namespace, job) (up)
          or count by (namespace, job) (up{job=~"metastore.*-backup|.*-backup-agent"}))
          unless count by (namespace, job) (metastore_backup_interval_seconds)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: No agent of this backup responds.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/backup.md#watch-it"
      - alert: MetaStoreBackupBaseOld
        expr: >-
          min by (namespace, job)
          (time() - (metastore_backup_base_timestamp_seconds > 0) - 2 * metastore_backup_base_every_seconds) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: The agent stores no new base, so a restore takes longer and longer.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/backup.md#watch-it"
      - alert: MetaStoreBackupGap
        # A gap is often found at the start, before the first scrape, where increase() would miss it.
        expr: >-
          sum by (namespace, job) (metastore_backup_gaps_total
          - (metastore_backup_gaps_total offset 1h or 0 * metastore_backup_gaps_total)) > 0
        labels:
          severity: warning
        annotations:
          summary: The agent has missed revisions. metastore backup list shows which.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/backup.md#watch-it"
      - alert: MetaStoreBackupOfTenantBehind
        expr: min by (namespace, job) (metastore_backup_tenants_behind) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The latest changes of a tenant cannot be restored. The agent's /readyz names it.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/backup.md#watch-it"
      - alert: MetaStoreBackupNotVerified
        # The CronJob of the chart metastore-backup, as kube-state-metrics sees it, has not succeeded for 36 hours. Or the
        # service of the Debian package has failed, as the node exporter's collector for systemd sees it.
        expr: >-
          time() - max by (namespace, cronjob)
          (kube_cronjob_status_last_successful_time{cronjob=~"metastore-backup.*-verify"}
          or kube_cronjob_created{cronjob=~"metastore-backup.*-verify"}) > 36 * 3600
          or max by (instance) (node_systemd_unit_state{name="metastore-backup-verify.service", state="failed"}) == 1
        labels:
          severity: critical
        annotations:
          summary: The regular verification of the backup fails or does not run. Its log says why.
          runbook_url: "{{ $externalLabels.metastore_docs }}running/etcd.md#check"
